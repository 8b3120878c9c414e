/**
 * Share groups (KIP-932) in the group coordinator: membership, and the partitions that each member fetches from. Pure.
 * There is no revocation phase, because the partition leaders ensure that only one member acquires a record at a time.
 * Read {@link ShareProtocol}, then {@link ShareGroup} and {@link ShareHeartbeatProcessor}.
 */
@NullMarked
package io.odradek.broker.coordinator.group.share;

import org.jspecify.annotations.NullMarked;
