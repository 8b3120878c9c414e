/**
 * The traffic counters of each event loop and topic, and the snapshot of a replica that metrics report. Each loop
 * writes only its own {@link ShardTraffic}, so counting takes no lock.
 */
@NullMarked
package io.odradek.broker.replica.stats;

import org.jspecify.annotations.NullMarked;
