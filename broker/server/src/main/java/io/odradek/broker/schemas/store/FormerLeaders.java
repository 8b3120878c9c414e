package io.odradek.broker.schemas.store;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The brokers that led {@code _schemas} within the last controller lease. A reassignment or a controlled shutdown moves
 * the leadership while that lease is still valid, so the broker may go on reporting its committed end until it receives
 * the change. If it is in the ISR, nothing commits before then; otherwise appends must wait. Confined to the log's event
 * loop.
 */
final class FormerLeaders {
    private final long leaseNanos;
    private final Map<Integer, Long> replacedAtNanos = new HashMap<>();

    FormerLeaders(long leaseMs) {
        this.leaseNanos = TimeUnit.MILLISECONDS.toNanos(leaseMs);
    }

    void onReplaced(int broker, long nowNanos) {
        replacedAtNanos.put(broker, nowNanos);
    }

    /** Whether a record could commit while a former leader still reports an end below it. */
    boolean mayReportStaleEnd(ClusterImage image, PartitionImage partition, long nowNanos) {
        replacedAtNanos.values().removeIf(since -> nowNanos - since >= leaseNanos);
        return replacedAtNanos.keySet().stream().anyMatch(id -> {
            @Nullable BrokerImage broker = image.brokers().get(id);
            return broker != null && !broker.fenced() && !partition.isr().contains(id);
        });
    }
}
