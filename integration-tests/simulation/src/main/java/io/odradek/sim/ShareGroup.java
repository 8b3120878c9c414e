package io.odradek.sim;

import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.DeadLettersWhereDue;
import io.odradek.sim.check.DeliveryCountsNeverFall;
import io.odradek.sim.check.DoneStaysDone;
import io.odradek.sim.check.NoQueuedRecordLost;
import io.odradek.sim.check.NothingBeforeItsTime;
import io.odradek.sim.check.OneHolder;
import io.odradek.sim.check.QueueInsight;
import io.odradek.sim.check.StartPassesOnlyFinished;
import io.odradek.sim.client.Address;
import io.odradek.sim.client.History;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.QueueAuditor;
import io.odradek.sim.client.QueueEvent;
import io.odradek.sim.client.QueuePlan;
import io.odradek.sim.client.ShareWorker;
import io.odradek.sim.client.SimClient;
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

/** The share group of a run (KIP-932): its topics, a producer, and workers that crash and are replaced. */
final class ShareGroup {
    private static final long MS = 1_000_000;
    private static final long LIFE_NANOS_MAX = 30_000 * MS;

    private final QueuePlan plan;
    private final List<SimHost> hosts;
    private final Scheduler scheduler;
    private final History history;
    private final Supplier<SimClient> clients;
    private final SplittableRandom random;
    private final Map<String, Long> done = new TreeMap<>();
    private @Nullable QueueAuditor auditor;
    private boolean calm;

    ShareGroup(long seed, List<SimHost> hosts, Scheduler scheduler, History history, Supplier<SimClient> clients) {
        this.plan = QueuePlan.of(seed);
        this.hosts = hosts;
        this.scheduler = scheduler;
        this.history = history;
        this.clients = clients;
        this.random = new SplittableRandom(seed);
    }

    /** What brokers are told: few partitions, and times that fit into a run. */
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

    List<ClusterChecker> checkers(ClusterSwarm swarm) {
        return List.of(
                new OneHolder(plan, swarm.clockDrift()),
                new DeliveryCountsNeverFall(plan),
                new DoneStaysDone(),
                new NoQueuedRecordLost(),
                new StartPassesOnlyFinished(swarm.clockDrift()),
                new DeadLettersWhereDue(
                        plan,
                        swarm.faults().faultEveryMs() > 0
                                || swarm.load().operating().moveEveryMsMax() > 0),
                new NothingBeforeItsTime(plan, swarm.clockDrift()));
    }

    /** Of the queue; empty where the run has none. */
    List<Address> partitions() {
        return plan.addresses();
    }

    /** The queue comes last, so that a broker that knows it knows the rest. */
    void create(TopicAdmin admin, int replicas, Runnable created) {
        Map<String, String> delay = Map.of("delivery.delay.ms", String.valueOf(plan.delayMs()));
        Runnable queue = () -> admin.create(QueuePlan.TOPIC, plan.partitions(), replicas, delay, created);
        Runnable group = () -> admin.configureGroup(QueuePlan.GROUP, plan.groupConfigs(), queue);
        admin.create(QueuePlan.DEAD_LETTERS, 1, replicas, Map.of("errors.deadletterqueue.group.enable", "true"), group);
    }

    /** Returns its producer, which has not begun. */
    IdempotentProducer begin(int produceTimeoutMs) {
        for (int i = 0; i < plan.workers(); i++) {
            hire();
        }
        auditor = new QueueAuditor(clients.get(), history, partitions());
        auditor.ask();
        var producer = new IdempotentProducer(clients.get(), history, partitions(), 2, 600 * MS, produceTimeoutMs);
        producer.delaySome(5_000);
        return producer;
    }

    private void hire() {
        ShareWorker worker =
                new ShareWorker(clients.get(), history, (broker, at) -> QueueInsight.tenure(hosts, broker, at));
        worker.begin();
        scheduler.after(random.nextLong(LIFE_NANOS_MAX), () -> {
            if (!calm) {
                worker.crash();
                hire();
            }
        });
    }

    /** Nobody crashes any more. */
    void settle() {
        calm = true;
    }

    /** Where the group has not finished all below {@code ends}; empty when it has. */
    String missing(Map<Address, Long> ends) {
        StringBuilder text = new StringBuilder();
        for (Address at : partitions()) {
            long start = auditor == null ? 0 : auditor.start(at);
            if (start != ends.getOrDefault(at, -1L)) {
                text.append("the share group starts at %d of %s; ".formatted(start, at));
            }
        }
        return text.toString();
    }

    void readLetters() {
        QueueInsight.letters(hosts).forEach(history::queued);
    }

    void count(QueueEvent event) {
        String what = switch (event) {
            case QueueEvent.Confirmed one -> one.said().verdict().name().toLowerCase(Locale.ROOT);
            case QueueEvent.Refused _ -> "refused";
            case QueueEvent.Letter _ -> "dead letter";
            case QueueEvent.Acquired _, QueueEvent.Delivered _, QueueEvent.Said _, QueueEvent.Started _ -> "";
        };
        if (!what.isEmpty()) {
            done.merge("queue " + what, 1L, Long::sum);
        }
    }

    /** How many acknowledgements ended in which way. */
    Map<String, Long> done() {
        return done;
    }
}
