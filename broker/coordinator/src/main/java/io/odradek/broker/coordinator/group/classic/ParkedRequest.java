package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.ReplyTo;

/**
 * A JoinGroup or SyncGroup request whose response waits until the rebalance has advanced.
 *
 * @param version the API version of the request
 */
record ParkedRequest<R>(ReplyTo<R> to, short version) {}
