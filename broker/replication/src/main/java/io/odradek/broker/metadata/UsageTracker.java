package io.odradek.broker.metadata;

import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.TopicUsage;
import io.odradek.wire.control.UsageReport;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Collects what clients use on this broker, for its heartbeats: when another broker fails, the controller moves those
 * partitions first. A busy partition is reported once per period of 5 s, and an idle one never.
 *
 * <p>{@link #onAppend} and {@link #onMetadataRequest} are thread-safe; the rest is confined to the control event loop.
 */
public final class UsageTracker {
    static final long PERIOD_NANOS = 5_000_000_000L;
    static final int PER_HEARTBEAT = 20_000;

    private static final int METADATA_REQUEST = -1;

    /** @param partition {@link #METADATA_REQUEST} if the topic's metadata was requested */
    private record Use(UUID topicId, int partition) {}

    private final Set<Use> arrived = ConcurrentHashMap.newKeySet();
    private final SequencedSet<Use> unsent = new LinkedHashSet<>();
    private Set<Use> current = new LinkedHashSet<>();
    private Set<Use> previous = new LinkedHashSet<>();
    private final AtomicInteger period = new AtomicInteger(1);
    private long periodStartNanos;
    private boolean started;

    /**
     * Notes an append to a replica, as leader or follower. All but the first of a period cost one comparison.
     *
     * @param notedPeriod the result of the previous call for this replica; initially 0
     */
    public int onAppend(UUID topicId, int partition, int notedPeriod) {
        int now = period.get();
        if (now != notedPeriod) {
            arrived.add(new Use(topicId, partition));
        }
        return now;
    }

    /** Notes that a client requested the metadata of this existing topic, as it does when it cannot reach a leader. */
    public void onMetadataRequest(UUID topicId) {
        arrived.add(new Use(topicId, METADATA_REQUEST));
    }

    /** After a registration: the controller may be a new one, or may have missed the last heartbeat. */
    void resendAll() {
        unsent.addAll(current);
        unsent.addAll(previous);
    }

    /** Takes what the controller still lacks, or as much of it as fits into a heartbeat. */
    UsageReport nextReport(long nowNanos) {
        if (!started || nowNanos - periodStartNanos >= PERIOD_NANOS) {
            started = true;
            periodStartNanos = nowNanos;
            previous = current;
            current = new LinkedHashSet<>();
            period.incrementAndGet();
        }
        for (Iterator<Use> uses = arrived.iterator(); uses.hasNext(); ) {
            Use use = uses.next();
            uses.remove();
            if (current.add(use)) {
                unsent.add(use);
            }
        }
        Map<UUID, TopicUsage.Builder> topics = new LinkedHashMap<>();
        for (int i = 0; i < PER_HEARTBEAT && !unsent.isEmpty(); i++) {
            Use use = unsent.removeFirst();
            TopicUsage.Builder topic = topics.computeIfAbsent(
                    use.topicId(), id -> TopicUsage.newBuilder().setTopicId(Uuids.toProto(id)));
            if (use.partition() == METADATA_REQUEST) {
                topic.setMetadataRequested(true);
            } else {
                topic.addWrittenPartitions(use.partition());
            }
        }
        UsageReport.Builder report = UsageReport.newBuilder();
        topics.values().forEach(report::addTopics);
        return report.build();
    }
}
