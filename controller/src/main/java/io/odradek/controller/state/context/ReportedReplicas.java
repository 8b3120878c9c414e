package io.odradek.controller.state.context;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The {@link ReplicaReport}s that the active controller has received. Not replicated: brokers resend them to the next one. */
public final class ReportedReplicas {
    /** Deadlines and broker state changes affect the outcome, so all reports are reviewed at this interval. */
    private static final long REVIEW_MS = 500;

    public record Received(ReplicaReport report, long brokerEpoch, long atMs) {}

    private final Map<TopicPartition, Map<Integer, Received>> byPartition = new LinkedHashMap<>();
    private final Set<TopicPartition> changed = new LinkedHashSet<>();

    /** The brokers that, by their last heartbeat, are still opening their logs. */
    private final Set<Integer> openingLogs = new HashSet<>();

    /** When each broker last registered, sent a report, or was opening logs. */
    private final Map<Integer, Long> lastProgressMs = new HashMap<>();

    private long reviewedMs;

    public void receive(int brokerId, long brokerEpoch, List<ReplicaReport> reports, long nowMs) {
        if (!reports.isEmpty()) {
            lastProgressMs.put(brokerId, nowMs);
        }
        for (ReplicaReport report : reports) {
            var tp = new TopicPartition(report.topicId(), report.partition());
            byPartition
                    .computeIfAbsent(tp, _ -> new HashMap<>())
                    .put(brokerId, new Received(report, brokerEpoch, nowMs));
            changed.add(tp);
        }
    }

    /** A new incarnation has registered. Its first heartbeat will tell whether it is opening logs. */
    public void onRegistered(int brokerId, long nowMs) {
        openingLogs.remove(brokerId);
        lastProgressMs.put(brokerId, nowMs);
    }

    public void setOpeningLogs(int brokerId, boolean opening, long nowMs) {
        if (opening) {
            openingLogs.add(brokerId);
        }
        // The reports of the last logs may arrive after the heartbeat that says that they are open.
        if (opening || openingLogs.remove(brokerId)) {
            lastProgressMs.put(brokerId, nowMs);
        }
    }

    /** As of the broker's last heartbeat, however long ago. */
    public boolean isOpeningLogs(int brokerId) {
        return openingLogs.contains(brokerId);
    }

    /** Whether the broker has registered, sent a report or been opening logs within the last {@link LogComparison#WAIT_MS}. */
    public boolean isStillReporting(int brokerId, long nowMs) {
        @Nullable Long last = lastProgressMs.get(brokerId);
        return last != null && nowMs - last < LogComparison.WAIT_MS;
    }

    /** The reports of the current leader epoch and of current broker incarnations, in the order of the replicas. */
    public Map<Integer, Received> current(ClusterImage image, UUID topicId, PartitionImage partition) {
        Map<Integer, Received> all =
                byPartition.getOrDefault(new TopicPartition(topicId, partition.partition()), Map.of());
        Map<Integer, Received> current = new LinkedHashMap<>();
        for (int replica : partition.replicas()) {
            @Nullable Received received = all.get(replica);
            @Nullable BrokerImage broker = image.brokers().get(replica);
            if (received != null
                    && broker != null
                    && received.brokerEpoch == broker.epoch()
                    && received.report.leaderEpoch() == partition.leaderEpoch()) {
                current.put(replica, received);
            }
        }
        return current;
    }

    public boolean isDue(long nowMs) {
        return !changed.isEmpty() || (!byPartition.isEmpty() && nowMs - reviewedMs >= REVIEW_MS);
    }

    /** The partitions to decide on now. Drops outdated reports. */
    public List<TopicPartition> takeDue(ClusterImage image, long nowMs) {
        if (nowMs - reviewedMs >= REVIEW_MS) {
            reviewedMs = nowMs;
            changed.addAll(byPartition.keySet());
        }
        List<TopicPartition> due = new ArrayList<>();
        for (TopicPartition tp : changed) {
            if (image.partition(tp.topicId(), tp.partition())
                    .filter(p -> !current(image, tp.topicId(), p).isEmpty())
                    .isPresent()) {
                due.add(tp);
            } else {
                byPartition.remove(tp);
            }
        }
        changed.clear();
        return due;
    }
}
