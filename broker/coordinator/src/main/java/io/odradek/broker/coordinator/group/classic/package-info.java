/**
 * The classic group protocol (JoinGroup, SyncGroup, Heartbeat, LeaveGroup) in every version: one member is elected
 * leader and computes the assignment. {@link io.odradek.broker.coordinator.group.classic.ClassicProtocol} is the entry
 * point. Pure.
 *
 * <p>The state of a rebalance in progress is held in memory only. A record is written when a generation's assignment is
 * complete and when a group becomes empty or is deleted.
 */
@NullMarked
package io.odradek.broker.coordinator.group.classic;

import org.jspecify.annotations.NullMarked;
