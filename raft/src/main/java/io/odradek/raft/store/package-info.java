/**
 * Stores the vote, the log and the snapshots on a {@link io.odradek.log.io.Disk}. Implements the file formats and crash
 * recovery; independent of roles, messages and time. Read {@link RaftStore}, then {@link RaftLogSegment} and
 * {@link SnapshotFiles}.
 */
@NullMarked
package io.odradek.raft.store;

import org.jspecify.annotations.NullMarked;
