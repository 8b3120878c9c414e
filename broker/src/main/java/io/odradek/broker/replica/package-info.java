/**
 * The replicas of a broker. {@code ReplicaManager} follows metadata and knows each shard's part,
 * {@code ShardReplicas}: there requests arrive, and {@code AssignedPartitions} says which replicas
 * there are.
 *
 * <p>Below: {@code partition} (one replica at work), {@code follow} (fetching from leaders), {@code
 * repair}, {@code rules} (pure: who may do what), {@code store} (log directories), {@code throttle}
 * (replication quotas). Each may be read before those who use it.
 */
@NullMarked
package io.odradek.broker.replica;

import org.jspecify.annotations.NullMarked;
