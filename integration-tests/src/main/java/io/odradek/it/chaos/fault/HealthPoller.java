package io.odradek.it.chaos.fault;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Polls the cluster for its leaders and ISRs and keeps the responses. Thread-safe: views are immutable, and their list
 * is synchronized.
 */
public final class HealthPoller implements AutoCloseable {
    private static final Map<String, String> ADMIN_CONFIG =
            Map.of("request.timeout.ms", "1500", "default.api.timeout.ms", "3000", "client.id", "watcher");
    private static final long POLL_INTERVAL_MS = 250;
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long UNRESPONSIVE_S = 10;

    private final Admin admin;
    private final List<String> topics;
    private final int brokerCount;
    private final List<View> views = Collections.synchronizedList(new ArrayList<>());
    private final Thread thread;
    private volatile boolean stopping;

    /**
     * The cluster's state at one poll.
     *
     * @param leaders by topic-partition; partitions without a leader are omitted
     * @param controller the active controller, or -1 if unknown
     * @param problems descriptions of missing brokers, leaders and in-sync replicas
     */
    public record View(
            long requestedNanos, long atNanos, Map<String, Integer> leaders, int controller, List<String> problems) {
        public boolean isHealthy() {
            return problems.isEmpty();
        }
    }

    /**
     * @param topics topics with {@link ChaosEnvironment#REPLICAS} replicas
     */
    public HealthPoller(ChaosEnvironment environment, List<String> topics) {
        this.admin = Admin.create(environment.client(ADMIN_CONFIG));
        this.topics = List.copyOf(topics);
        this.brokerCount = environment.brokers().size();
        this.thread = Thread.ofPlatform().daemon(true).name("watcher").start(this::run);
    }

    private void run() {
        while (!stopping) {
            try {
                views.add(poll());
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
            } catch (ExecutionException unreachable) {
                // The cluster is down, so there is no view to record.
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private View poll() throws ExecutionException, InterruptedException {
        long requestedNanos = System.nanoTime();
        int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        var problems = new ArrayList<String>();
        Collection<Node> brokers = admin.describeCluster().nodes().get();
        if (brokers.size() != brokerCount) {
            problems.add("the brokers are " + ids(brokers));
        }
        Collection<TopicDescription> described =
                admin.describeTopics(topics).allTopicNames().get().values();
        var leaders = new HashMap<String, Integer>();
        for (TopicDescription topic : described) {
            for (TopicPartitionInfo p : topic.partitions()) {
                String name = topic.name() + "-" + p.partition();
                int leader = p.leader() == null || p.leader().isEmpty()
                        ? -1
                        : p.leader().id();
                if (leader >= 0) {
                    leaders.put(name, leader);
                }
                if (leader < 0
                        || p.isr().size() != ChaosEnvironment.REPLICAS
                        || p.replicas().size() != ChaosEnvironment.REPLICAS) {
                    problems.add("%s has leader %d, replicas %s, ISR %s"
                            .formatted(name, leader, ids(p.replicas()), ids(p.isr())));
                }
            }
        }
        return new View(requestedNanos, System.nanoTime(), Map.copyOf(leaders), controller, List.copyOf(problems));
    }

    private static List<Integer> ids(Collection<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    /** Describes why the cluster was not healthy at its last response. */
    public String problems() {
        List<View> seen = views();
        if (seen.isEmpty()) {
            return "the cluster never responded";
        }
        long unresponsiveS = TimeUnit.NANOSECONDS.toSeconds(
                System.nanoTime() - seen.getLast().atNanos());
        return unresponsiveS > UNRESPONSIVE_S
                ? "the cluster has not responded for " + unresponsiveS + " s"
                : String.join("; ", seen.getLast().problems());
    }

    /** Node ids in descending order of the partitions that they led at the last poll. */
    List<Integer> nodesByLeaderCount() {
        var counts = new HashMap<Integer, Integer>();
        for (int node = 1; node <= brokerCount; node++) {
            counts.put(node, 0);
        }
        List<View> seen = views();
        if (!seen.isEmpty()) {
            seen.getLast().leaders().values().forEach(n -> counts.merge(n, 1, Integer::sum));
        }
        return counts.entrySet().stream()
                .sorted(Map.Entry.<Integer, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    OptionalInt controller() {
        List<View> seen = views();
        return seen.isEmpty() || seen.getLast().controller() < 0
                ? OptionalInt.empty()
                : OptionalInt.of(seen.getLast().controller());
    }

    /** Whether the cluster was healthy within the last second. */
    boolean isHealthyNow() {
        List<View> seen = views();
        return !seen.isEmpty()
                && seen.getLast().isHealthy()
                && System.nanoTime() - seen.getLast().atNanos() < RECENT_NANOS;
    }

    /** Waits until the cluster has been continuously healthy for {@code time}. */
    boolean awaitHealthyFor(Duration time, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < end) {
            long from = System.nanoTime() - time.toNanos();
            List<View> seen = views();
            if (isHealthyNow()
                    && seen.getFirst().atNanos() < from
                    && seen.stream().filter(v -> v.atNanos() >= from).allMatch(View::isHealthy)) {
                return true;
            }
            if (!pause()) {
                return false;
            }
        }
        return false;
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS / 5);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits until a poll that starts after this call finds the cluster healthy. */
    public boolean awaitHealthy(Duration timeout) {
        long from = System.nanoTime();
        long end = from + timeout.toNanos();
        while (System.nanoTime() < end) {
            List<View> seen = views();
            if (!seen.isEmpty() && seen.getLast().isHealthy() && seen.getLast().requestedNanos() > from) {
                return true;
            }
            if (!pause()) {
                return false;
            }
        }
        return false;
    }

    /** The partition's leader at the given time, according to the polls. */
    public OptionalInt leader(String partition, long atNanos) {
        OptionalInt leader = OptionalInt.empty();
        for (View view : views()) {
            if (view.atNanos() > atNanos) {
                break;
            }
            Integer leaderId = view.leaders().get(partition);
            leader = leaderId == null ? OptionalInt.empty() : OptionalInt.of(leaderId);
        }
        return leader;
    }

    public List<View> views() {
        synchronized (views) {
            return List.copyOf(views);
        }
    }

    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
        admin.close(Duration.ofSeconds(1));
    }
}
