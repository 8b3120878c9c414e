package io.odradek.it.chaos.workload;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.history.GroupHistory;
import io.odradek.it.history.Partition;
import io.odradek.it.history.WriterHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** All clients of a chaos run, and the main topic, which exists for the whole run. */
public final class Workload implements AutoCloseable {
    /** The main topic. */
    public static final String TOPIC = "steady";

    private static final int PARTITIONS = 6;
    private static final int ROUNDS_PER_SECOND = 25;
    private static final Duration CATCH_UP = Duration.ofMinutes(1);
    private static final Duration LAST_READ = Duration.ofMinutes(2);

    private final ChaosEnvironment environment;
    private final HistoryRecorder recorder = new HistoryRecorder();
    private final List<PacedProducer> producers = new ArrayList<>();
    private final List<SteadyReader> readers = new ArrayList<>();
    private final List<GroupMemberSlot> memberSlots = new ArrayList<>();
    private final Map<String, ReadProgress> groups = new HashMap<>();
    private final TopicChurn churn;
    private final MixedSizeProducers mixed;
    private final ExactlyOnceWorkload exactlyOnce;

    private Workload(ChaosEnvironment environment, long seed) {
        this.environment = environment;
        producer("producer-1", Map.of());
        producer("producer-2", Map.of("compression.type", "lz4"));
        // Has short timeouts, so that some records end with an unknown outcome.
        producer(
                "producer-hasty",
                Map.of("compression.type", "zstd", "request.timeout.ms", "1500", "delivery.timeout.ms", "4000"));
        // Some consumers read from followers if the cluster has racks.
        String rack = environment.nodes().getFirst().rack();
        reader("reader", "", false, seed);
        reader("restless-reader", rack, true, seed + 1);
        // Each new coordinator waits one session timeout for members that have gone. At the default of 45 s the next
        // fault comes first, and the group never completes a rebalance.
        group("classic-group", Map.of("group.protocol", "classic", "session.timeout.ms", "10000"), seed + 2);
        group("consumer-group", Map.of("group.protocol", "consumer", "client.rack", rack), seed + 10);
        churn = new TopicChurn("churn", environment.client(Map.of()), recorder);
        mixed = new MixedSizeProducers(environment.client(Map.of()), seed + 20, recorder);
        exactlyOnce = new ExactlyOnceWorkload(environment, seed + 30, recorder);
    }

    /** Creates the topics and starts every client. */
    public static Workload start(ChaosEnvironment environment, long seed)
            throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(environment.client(Map.of()))) {
            var topic = new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(topic)).all().get();
            MixedSizeProducers.createTopic(admin);
            ExactlyOnceWorkload.createTopics(admin);
        }
        return new Workload(environment, seed);
    }

    private void producer(String name, Map<String, Object> settings) {
        producers.add(new PacedProducer(name, environment.client(settings), steady(), ROUNDS_PER_SECOND, recorder));
    }

    private void reader(String name, String rack, boolean rewinds, long seed) {
        readers.add(new SteadyReader(
                name, environment.client(Map.of("client.rack", rack)), steady(), rewinds, seed, recorder));
    }

    private void group(String name, Map<String, Object> settings, long seed) {
        GroupHistory group = recorder.group(name);
        ReadProgress progress = new ReadProgress();
        groups.put(name, progress);
        for (int slot = 1; slot <= 2; slot++) {
            memberSlots.add(new GroupMemberSlot(
                    name + "/" + slot, environment.client(settings), TOPIC, group, progress, seed + slot, recorder));
        }
    }

    private static List<Partition> steady() {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(n -> new Partition(TOPIC, n))
                .toList();
    }

    /** The partitions of the main topic. */
    public static List<TopicPartition> partitions() {
        return steady().stream().map(Polls::topicPartition).toList();
    }

    public HistoryRecorder recorder() {
        return recorder;
    }

    /** The acknowledgement times of the mixed-size producers, per partition. */
    public List<WriterHistory> mixedSizes() {
        return mixed.writers();
    }

    /** How many topics were created; all but the last were deleted. */
    public int topicsCreated() {
        return churn.topicCount();
    }

    /**
     * Stops writing, waits for every reader to reach the end, and reads everything once more. All faults are repaired
     * by now, so it is a failure if the clients do not finish within {@code timeout}.
     */
    public void finish(Duration timeout) throws InterruptedException {
        if (!ClientShutdown.end(this::readToTheEnd, timeout)) {
            recorder.addFailure("the clients did not finish within %d s".formatted(timeout.toSeconds()));
        }
    }

    private void readToTheEnd() {
        mixed.close();
        producers.forEach(PacedProducer::stop);
        churn.stop();
        exactlyOnce.stop();
        producers.forEach(PacedProducer::close);
        readers.forEach(SteadyReader::stopRewinding);
        memberSlots.forEach(GroupMemberSlot::stopChurn);
        var all = new HashMap<>(groups);
        for (int i = 0; i < readers.size(); i++) {
            all.put("reader " + (i + 1), readers.get(i).progress());
        }
        FinalRead.perform(steady(), environment.client(Map.of()), LAST_READ, recorder)
                .await(all, CATCH_UP);
        exactlyOnce.finish(CATCH_UP);
        closeAll();
    }

    /** Stops every client immediately. */
    @Override
    public void close() {
        try {
            var _ = ClientShutdown.end(this::closeAll, Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeAll() {
        mixed.close();
        producers.forEach(PacedProducer::close);
        readers.forEach(SteadyReader::close);
        memberSlots.forEach(GroupMemberSlot::stop);
        memberSlots.forEach(GroupMemberSlot::close);
        churn.close();
        exactlyOnce.close();
    }
}
