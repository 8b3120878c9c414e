package io.odradek.broker.metrics;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/** Counts ISR shrinks, ISR expansions and unclean elections of the partitions that this broker leads. Thread-safe. */
public final class IsrChangeMetrics implements MetadataListener, MultiCollector {
    private final int broker;
    private final UUID incarnation;
    private final LongAdder shrinks = new LongAdder();
    private final LongAdder expands = new LongAdder();
    private final LongAdder unclean = new LongAdder();

    /**
     * @param incarnation of this process; changes from before its registration are not counted
     */
    public IsrChangeMetrics(int broker, UUID incarnation) {
        this.broker = broker;
        this.incarnation = incarnation;
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        BrokerImage self = delta.before().brokers().get(broker);
        if (self == null || !self.incarnationId().equals(incarnation)) {
            return;
        }
        for (ImageDelta.TopicDelta topic : delta.topics().values()) {
            for (ImageDelta.PartitionDelta partition : topic.partitions()) {
                if (partition.before() != null && partition.after() != null) {
                    count(partition.before(), partition.after());
                }
            }
        }
    }

    void count(PartitionImage before, PartitionImage after) {
        if (after.leader() != broker) {
            return;
        }
        if (!after.isr().containsAll(before.isr())) {
            shrinks.increment();
        }
        if (!before.isr().containsAll(after.isr())) {
            expands.increment();
        }
        if (after.recovering() && before.leader() != broker) {
            unclean.increment();
        }
    }

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        metrics.counter(
                "kafka_server_replicamanager_isrshrinks",
                "ISR shrinks of partitions led by this broker",
                shrinks.sum());
        metrics.counter(
                "kafka_server_replicamanager_isrexpands",
                "ISR expansions of partitions led by this broker",
                expands.sum());
        metrics.counter(
                "kafka_controller_controllerstats_uncleanleaderelections",
                "Unclean elections that made this broker leader",
                unclean.sum());
        return metrics.snapshots();
    }
}
