/** Replication quotas (KIP-73): one budget for the whole broker, from which each event loop draws its share. */
@NullMarked
package io.odradek.broker.replica.throttle;

import org.jspecify.annotations.NullMarked;
