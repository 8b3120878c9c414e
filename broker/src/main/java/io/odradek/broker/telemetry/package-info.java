/**
 * Metrics that clients push (KIP-714): who is asked for which, how they are read, and the last report of each
 * client. {@code broker.metrics} shows them.
 */
@NullMarked
package io.odradek.broker.telemetry;

import org.jspecify.annotations.NullMarked;
