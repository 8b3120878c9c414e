/**
 * Replica management. {@link ReplicaManager} applies metadata changes and holds one {@link ShardReplicas} per event
 * loop, which serves the requests for its partitions; {@link AssignedPartitions} opens and closes their replicas.
 *
 * <p>Subpackages: {@code partition} (one hosted replica), {@code follow} (replica fetchers), {@code repair} (corrupt
 * batches), {@code rules} (pure leader and follower logic), {@code store} (log directories), {@code disk} (their space and threads) and {@code throttle}
 * (replication quotas). Each can be understood without the packages that use it.
 *
 * <p>A half-done change is not continued. If a full disk or too many open files interrupt a deletion or a swap of
 * segments, or a bug interrupts any change, the log closes itself. The replica leaves the ISR unless it is the last one, and {@code
 * InterruptedLogReopener} opens it again through recovery.
 */
@NullMarked
package io.odradek.broker.replica;

import org.jspecify.annotations.NullMarked;
