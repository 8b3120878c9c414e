package io.odradek.broker.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.odradek.broker.replica.ReplicaManager;
import java.util.function.ToDoubleFunction;

/** Metrics for the byte rates of throttled replication (KIP-73), named after Kafka's MBeans. */
public final class ReplicationMetrics {
    private final ReplicaManager replicas;

    public ReplicationMetrics(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    public void bindTo(MeterRegistry registry) {
        rate(
                registry,
                "kafka.server.leader.replication.byte.rate",
                "Bytes per second sent to throttled replicas that are not in sync",
                ReplicaManager::leaderThrottledRate);
        rate(
                registry,
                "kafka.server.follower.replication.byte.rate",
                "Bytes per second fetched for throttled replicas that are not in sync",
                ReplicaManager::followerThrottledRate);
    }

    private void rate(MeterRegistry registry, String name, String doc, ToDoubleFunction<ReplicaManager> value) {
        Gauge.builder(name, replicas, value).description(doc).register(registry);
    }
}
