/**
 * What a disk changed is found ({@code LogScrubber}) and written anew from other replicas ({@code
 * SegmentRepairer}).
 */
@NullMarked
package io.odradek.broker.replica.repair;

import org.jspecify.annotations.NullMarked;
