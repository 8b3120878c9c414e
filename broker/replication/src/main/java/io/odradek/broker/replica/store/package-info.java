/**
 * A broker's log directories: which are online, which one holds each replica, how logs are opened, created, moved and
 * deleted, and their checkpoints. Confined to the control event loop; blocking disk work runs on I/O threads.
 *
 * <p>Log directories. {@code LogDirAssignments} tracks which directory holds each replica; a new replica starts where
 * the controller places it (KIP-858). {@code LogDirMove} copies a replica to another directory and swaps the two with
 * three renames, which is safe against a crash at any point. In each, logs are deleted one at a time and opened four at a time
 * ({@code BoundedExecutor}), so that an fsync always finds a free I/O thread.
 *
 * <p>Unexpected directories are never deleted. A partition directory that the metadata does not assign to this broker
 * is renamed to {@code …-stray}, and a directory that no broker created is ignored ({@code PartitionDirScan}). A
 * deleted topic's directories are first renamed to {@code …-delete}, which frees their names.
 *
 * <p>Each log directory persists its served offset ({@code ServedOffsetWriter}), so that the controller detects a
 * restored older copy. A broker is unfenced only after it has written that offset.
 *
 * <p>A failed disk takes its log directory offline, with its replicas ({@code LogDirFailureHandler}, KIP-112). A full
 * disk, too many open files and missing permissions are not disk failures.
 */
@NullMarked
package io.odradek.broker.replica.store;

import org.jspecify.annotations.NullMarked;
