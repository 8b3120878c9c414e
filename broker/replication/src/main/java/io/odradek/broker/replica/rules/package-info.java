/**
 * The replication rules for leaders and followers: appends, the high watermark, the ISR, leader epochs and truncation.
 * Pure: offsets and times go in and decisions come out, with no log, clock, thread or socket.
 */
@NullMarked
package io.odradek.broker.replica.rules;

import org.jspecify.annotations.NullMarked;
