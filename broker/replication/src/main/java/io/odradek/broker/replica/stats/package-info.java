/** The traffic counters of each event loop and topic, and the snapshot of a replica that metrics report. */
@NullMarked
package io.odradek.broker.replica.stats;

import org.jspecify.annotations.NullMarked;
