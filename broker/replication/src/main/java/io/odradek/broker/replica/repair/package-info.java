/**
 * Finds corrupt batches ({@link LogScrubber}) and rewrites them with bytes from other replicas
 * ({@link SegmentRepairer}).
 */
@NullMarked
package io.odradek.broker.replica.repair;

import org.jspecify.annotations.NullMarked;
