/**
 * When an event loop does routine work for its replicas: ticks, fsyncs, checkpoints, recovery marks, and closing idle
 * logs. Each class holds only the replicas that have work due, and sees them as {@link ManagedReplica}, so idle ones
 * cost nothing.
 *
 * <p>Idle replicas are deactivated. After 5–10 s without a read or write, {@code IdleReplicaSweeper} has a replica drop
 * its read and write paths ({@code ActiveParts}) and its log's files, index objects and caches. It keeps its offsets,
 * epochs, producers and fetch sessions, so it stays in the ISR and changes roles, and the next use restores the rest
 * from memory. Up to 256 replicas per event loop stay active regardless. So do those with work in progress, a
 * coordinator, tiered storage, a replication throttle, {@code delivery.delay.ms}, or flush intervals. {@code
 * IdleReplicaTest} bounds the heap of an idle replica.
 *
 * <p>Recovery is bounded, and delays only its own partition. {@code RecoveryMarkScheduler} keeps the bytes that a crash
 * would leave unverified within the {@code RecoveryBudget}. {@code StartupRecovery} opens the logs by {@code
 * RecoveryPriority} while the broker serves. A replica without an open log neither reports to the controller nor
 * fetches, so it is not elected and joins no ISR. The journal starts after its directory's last log.
 *
 * <p>Open files are bounded. Idle logs keep their files open only up to half of {@code ulimit -n} ({@code
 * OpenLogCache}), and logs that were just recovered at startup keep none. A checkpoint needs all files of a log, so
 * checkpoints are spread over each minute, at most 16 at a time, and over longer on a slow disk.
 */
@NullMarked
package io.odradek.broker.replica.schedule;

import org.jspecify.annotations.NullMarked;
