package io.odradek.sim;

import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.DeadLettersWhereDue;
import io.odradek.sim.check.DeliveryCountsNeverFall;
import io.odradek.sim.check.DoneStaysDone;
import io.odradek.sim.check.ExclusiveAcquisition;
import io.odradek.sim.check.LeaderTermTracker;
import io.odradek.sim.check.NoEarlyDelivery;
import io.odradek.sim.check.NoShareRecordLost;
import io.odradek.sim.check.ShareGroupInspector;
import io.odradek.sim.check.StartPassesOnlyFinished;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareGroupAuditor;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.SimShareConsumer;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The share group of a run (KIP-932): its topics, a producer, and share consumers that crash and are replaced. */
final class ShareGroupWorkload {
    private static final long MS = 1_000_000;
    private static final long LIFE_NANOS_MAX = 30_000 * MS;

    private final ShareGroupPlan plan;
    private final List<SimHost> hosts;
    private final LeaderTermTracker leaderTerms;
    private final Scheduler scheduler;
    private final ClientHistory history;
    private final Supplier<SimClient> clients;
    private final SplittableRandom random;
    private final Map<String, Long> done = new TreeMap<>();
    private @Nullable ShareGroupAuditor auditor;
    private boolean settled;

    ShareGroupWorkload(
            long seed,
            ShareGroupPlan plan,
            List<SimHost> hosts,
            Scheduler scheduler,
            ClientHistory history,
            Supplier<SimClient> clients) {
        this.plan = plan;
        this.hosts = hosts;
        this.leaderTerms = new LeaderTermTracker(hosts);
        this.scheduler = scheduler;
        this.history = history;
        this.clients = clients;
        this.random = new SplittableRandom(seed);
    }

    /** Broker configs with few internal partitions, and timeouts short enough for a run. */
    Map<String, String> properties(ClusterSwarm.Load load) {
        Map<String, String> properties = new HashMap<>();
        properties.put("share.coordinator.state.topic.num.partitions", "2");
        properties.put("share.coordinator.state.topic.replication.factor", String.valueOf(load.replicas()));
        properties.put("share.coordinator.state.topic.min.isr", String.valueOf(load.minInSync()));
        properties.put("share.coordinator.write.timeout.ms", "1500");
        properties.put("group.share.max.delayed.records", String.valueOf(plan.delayedMax()));
        properties.put("group.share.standby.min.records", "1");
        properties.put("group.share.min.partition.max.record.locks", "10");
        properties.put("group.share.max.record.lock.duration.ms", "3000");
        for (String bound : List.of("group.share.", "group.share.min.")) {
            properties.put(bound + "record.lock.duration.ms", "1000");
            properties.put(bound + "session.timeout.ms", "6000");
            properties.put(bound + "heartbeat.interval.ms", "800");
        }
        return properties;
    }

    /** @param disturbed whether tiering is switched, which changes leader epochs, or a stress restarts brokers or stalls their disks */
    List<ClusterChecker> checkers(ClusterSwarm swarm, boolean disturbed) {
        return List.of(
                new ExclusiveAcquisition(plan, swarm.clockDrift()),
                new DeliveryCountsNeverFall(plan),
                new DoneStaysDone(),
                new NoShareRecordLost(),
                new StartPassesOnlyFinished(swarm.clockDrift()),
                new DeadLettersWhereDue(
                        plan,
                        disturbed
                                || swarm.faults().faultEveryMs() > 0
                                || swarm.load().adminLoad().moveEveryMsMax() > 0),
                new NoEarlyDelivery(plan, swarm.clockDrift()));
    }

    /** The partitions of the share group's topic; empty if the run has no share group. */
    List<SimPartition> partitions() {
        return plan.addresses();
    }

    /**
     * The subscribed topic is created last, so that a broker that knows it also knows the dead-letter topic and the
     * group configs.
     */
    void create(TopicAdmin admin, int replicas, Runnable created) {
        Map<String, String> delay = Map.of("delivery.delay.ms", String.valueOf(plan.delayMs()));
        Runnable createTopic = () -> admin.create(ShareGroupPlan.TOPIC, plan.partitions(), replicas, delay, created);
        Runnable group = () -> admin.configureGroup(ShareGroupPlan.GROUP, plan.groupConfigs(), createTopic);
        admin.create(
                ShareGroupPlan.DEAD_LETTERS, 1, replicas, Map.of("errors.deadletterqueue.group.enable", "true"), group);
    }

    /** Starts the share consumers and returns the producer, which the caller must start. */
    IdempotentProducer begin(int produceTimeoutMs) {
        for (int i = 0; i < plan.consumers(); i++) {
            startConsumer();
        }
        auditor = new ShareGroupAuditor(clients.get(), history, partitions());
        auditor.poll();
        var producer = new IdempotentProducer(clients.get(), history, partitions(), 2, 600 * MS, produceTimeoutMs);
        producer.delaySome(5_000);
        return producer;
    }

    private void startConsumer() {
        SimShareConsumer consumer = new SimShareConsumer(clients.get(), history, leaderTerms::of);
        consumer.begin();
        scheduler.after(random.nextLong(LIFE_NANOS_MAX), () -> {
            if (!settled) {
                consumer.crash();
                startConsumer();
            }
        });
    }

    /** Stops share consumers from crashing. */
    void settle() {
        settled = true;
    }

    /**
     * Describes the partitions whose share-partition start offset has not reached {@code ends}; empty if there are
     * none.
     */
    String describePending(Map<SimPartition, Long> ends) {
        StringBuilder text = new StringBuilder();
        for (SimPartition at : partitions()) {
            long start = auditor == null ? 0 : auditor.start(at);
            if (start != ends.getOrDefault(at, -1L)) {
                text.append("the share group starts at %d of %s; ".formatted(start, at));
            }
        }
        return text.toString();
    }

    void readDeadLetters() {
        ShareGroupInspector.deadLetters(hosts).forEach(history::onShareEvent);
    }

    void count(ShareEvent event) {
        String what = switch (event) {
            case ShareEvent.AckConfirmed one -> one.sent().ackType().name().toLowerCase(Locale.ROOT);
            case ShareEvent.AckRejected _ -> "refused";
            case ShareEvent.DeadLetter _ -> "dead letter";
            case ShareEvent.Acquired _, ShareEvent.Delivered _, ShareEvent.AckSent _, ShareEvent.StartOffsetSeen _ ->
                "";
        };
        if (!what.isEmpty()) {
            done.merge("share group " + what, 1L, Long::sum);
        }
    }

    /** Counts the acknowledgements by outcome. */
    Map<String, Long> counts() {
        return done;
    }
}
