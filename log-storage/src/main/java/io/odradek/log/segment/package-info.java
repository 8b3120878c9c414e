/**
 * One segment of a partition's log: the log file and its indexes, in Apache Kafka's formats. Confined to the log's
 * event loop. Nothing here knows about epochs, producers or retention. Read {@link Segment}, then
 * {@link SegmentLoader}.
 */
@NullMarked
package io.odradek.log.segment;

import org.jspecify.annotations.NullMarked;
