package io.odradek.it.chaos;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.ProduceResults;
import io.odradek.it.oracle.SteadyProducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how long a producer with default settings gets no acknowledgement when a node is lost. It uses one partition
 * with three replicas and one loss at a time, each starting from a healthy cluster.
 *
 * <p>A producer with a request in flight to a frozen node waits for its own request.timeout.ms (30 s), whatever the
 * cluster does. For frozen nodes the benchmark therefore also measures the cluster's share of the outage: the time
 * until a new producer, started at the loss with a 500 ms request timeout, is served. For other losses that producer's
 * startup would only distort the measurement.
 */
final class OutageBenchmark {
    private static final String TOPIC = "outage";
    private static final int PER_SECOND = 200;

    /** A producer counts as recovered after this many further acknowledgements. */
    private static final int RECOVERED_ACKS = 2 * PER_SECOND;

    /** The steady load before a loss, and the longest time that a node stays frozen. */
    private static final long STEADY_S = 2;

    private static final Duration MAX_OUTAGE = Duration.ofSeconds(90);
    private static final Duration REJOIN = Duration.ofSeconds(90);

    /** How a node is lost. */
    enum Loss {
        LEADER_KILLED("leader killed (kill -9)", true, 500),
        LEADER_FROZEN("leader frozen (SIGSTOP)", true, 3_000),
        FOLLOWER_KILLED("follower killed (kill -9)", false, 2_000),
        FOLLOWER_FROZEN("follower frozen (SIGSTOP)", false, 2_000),
        LEADER_STOPPED("leader stopped (SIGTERM)", true, 100);

        private final String title;
        private final boolean ofLeader;
        private final long targetMs;

        Loss(String title, boolean ofLeader, long targetMs) {
            this.title = title;
            this.ofLeader = ofLeader;
            this.targetMs = targetMs;
        }

        private boolean frozen() {
            return this == LEADER_FROZEN || this == FOLLOWER_FROZEN;
        }
    }

    private final Distribution dist;
    private final List<Loss> losses;
    private final int times;
    private final Path directory;

    /**
     * @param times how often each loss is measured
     */
    OutageBenchmark(Path dist, List<Loss> losses, int times, Path directory) {
        this.dist = new Distribution(dist);
        this.losses = List.copyOf(losses);
        this.times = times;
        this.directory = directory;
    }

    /** Prints the result table and writes it to a file. Returns true if every median is below its target. */
    boolean run() throws IOException, ExecutionException, InterruptedException {
        System.setProperty("it.work", directory.toString());
        var table = new StringBuilder();
        table.append("# Outages, ").append(dist.home()).append("\n\n");
        table.append("""
                Longest time without an acknowledgement, in ms; acks=all and the producer's defaults, one partition,
                three replicas, %d losses of each kind.

                | loss | median | min | max | target | median for a new producer with a 500 ms request timeout |
                |---|---:|---:|---:|---:|---:|
                """.formatted(times));
        boolean good = true;
        var spec = ClusterSpec.combined("outages", 3);
        try (var cluster = ProcessCluster.start(spec, dist)) {
            cluster.createTopic(TOPIC, 1, 3, Map.of("min.insync.replicas", "2"));
            for (Loss loss : losses) {
                var measured = new ArrayList<Long>();
                var newProducerOutages = new ArrayList<Long>();
                for (int i = 0; i < times; i++) {
                    Outage outage = measure(cluster, loss);
                    measured.add(outage.ms);
                    outage.newProducerMs.ifPresent(newProducerOutages::add);
                    ChaosRun.log(loss.title + ": " + outage);
                }
                var p = Percentiles.of(measured);
                long min = measured.stream().mapToLong(Long::longValue).min().orElse(0);
                // The rest of a frozen leader's outage is the producer's own request.timeout.ms.
                long ours = loss == Loss.LEADER_FROZEN
                        ? Percentiles.of(newProducerOutages).p50()
                        : p.p50();
                good &= ours < loss.targetMs;
                table.append(String.format(
                        Locale.ROOT,
                        "| %s | %d | %d | %d | < %d | %s |%n",
                        loss.title,
                        p.p50(),
                        min,
                        p.max(),
                        loss.targetMs,
                        newProducerOutages.isEmpty()
                                ? ""
                                : Percentiles.of(newProducerOutages).p50()));
            }
        }
        Files.createDirectories(directory);
        Path file = directory.resolve("outages-" + dist.home().getFileName() + ".md");
        Files.writeString(file, table);
        System.out.println("\n" + table + "\nreport: " + file);
        return good;
    }

    private record Outage(long ms, OptionalLong newProducerMs) {
        @Override
        public String toString() {
            return ms
                    + " ms"
                    + (newProducerMs.isPresent() ? ", for a new producer " + newProducerMs.getAsLong() + " ms" : "");
        }
    }

    private static Outage measure(ProcessCluster cluster, Loss loss) throws InterruptedException {
        cluster.awaitInSync(TOPIC, 3, REJOIN);
        try (var producer = new SteadyProducer(cluster.client(Map.of()), TOPIC, 1, PER_SECOND, 200)) {
            awaitMore(producer, PER_SECOND);
            TimeUnit.SECONDS.sleep(STEADY_S);
            NodeProcess leader = cluster.leader(new TopicPartition(TOPIC, 0));
            NodeProcess victim = loss.ofLeader
                    ? leader
                    : cluster.nodes().stream()
                            .filter(n -> n != leader)
                            .findAny()
                            .orElseThrow();
            long lost = System.nanoTime();
            inject(loss, victim);
            OptionalLong newProducerMs = loss.frozen()
                    ? OptionalLong.of((awaitNewProducerAck(cluster, victim) - lost) / 1_000_000)
                    : OptionalLong.empty();
            try {
                awaitMore(producer, RECOVERED_ACKS);
            } catch (AssertionError notServed) {
                ChaosRun.log("no service within " + MAX_OUTAGE + " of: " + loss.title);
            }
            heal(loss, victim);
            awaitMore(producer, RECOVERED_ACKS);
            long healed = System.nanoTime();
            List<ProduceResults> results = producer.finish();
            cluster.awaitWhole();
            return new Outage(results.getFirst().longestGapNanos(lost, healed) / 1_000_000, newProducerMs);
        }
    }

    /** Returns the time at which a new producer that bootstraps from the other nodes got its first acknowledgement. */
    private static long awaitNewProducerAck(ProcessCluster cluster, NodeProcess victim) {
        String others = cluster.nodes().stream()
                .filter(n -> n != victim)
                .map(n -> n.config().kafkaAddress())
                .collect(Collectors.joining(","));
        var shortTimeout = Map.<String, Object>of("bootstrap.servers", others, "request.timeout.ms", "500");
        try (var newProducer = new SteadyProducer(shortTimeout, TOPIC, 1, 1, 200)) {
            awaitMore(newProducer, 1);
            return System.nanoTime();
        }
    }

    private static void inject(Loss loss, NodeProcess victim) {
        switch (loss) {
            case LEADER_KILLED, FOLLOWER_KILLED -> victim.kill();
            case LEADER_FROZEN, FOLLOWER_FROZEN -> victim.pause();
            case LEADER_STOPPED -> victim.terminate();
        }
    }

    private static void heal(Loss loss, NodeProcess victim) {
        switch (loss) {
            case LEADER_KILLED, FOLLOWER_KILLED -> victim.start();
            case LEADER_STOPPED -> {
                victim.waitForExit(MAX_OUTAGE);
                victim.start();
            }
            case LEADER_FROZEN, FOLLOWER_FROZEN -> victim.resume();
        }
    }

    private static void awaitMore(SteadyProducer producer, long count) {
        long goal = producer.acknowledged() + count;
        Await.until(count + " more acknowledgements", MAX_OUTAGE, () -> producer.acknowledged() >= goal);
    }
}
