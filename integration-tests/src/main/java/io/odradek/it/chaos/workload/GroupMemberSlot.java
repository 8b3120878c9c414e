package io.odradek.it.chaos.workload;

import io.odradek.it.history.GroupHistory;
import io.odradek.it.history.ReaderHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Runs a succession of consumer group members, one at a time. Each stays for a random period and then leaves. */
final class GroupMemberSlot implements AutoCloseable {
    private static final int SHORTEST_MS = 10_000;
    private static final int LONGEST_MS = 40_000;
    private static final long RESTART_BACKOFF_MS = 500;

    private final String name;
    private final Map<String, Object> settings;
    private final String topic;
    private final GroupHistory group;
    private final ReadProgress progress;
    private final HistoryRecorder recorder;
    private final Random random;
    private final Thread thread;
    private volatile boolean stopping;
    private volatile boolean stayJoined;

    /**
     * @param settings overrides of the client's defaults, including the group protocol
     * @param progress shared by all slots of a group
     */
    GroupMemberSlot(
            String name,
            Map<String, Object> settings,
            String topic,
            GroupHistory group,
            ReadProgress progress,
            long seed,
            HistoryRecorder recorder) {
        this.name = name;
        this.settings = new HashMap<>(settings);
        this.settings.put("group.id", group.name());
        this.settings.put("auto.offset.reset", "earliest");
        this.settings.put("enable.auto.commit", "false");
        this.topic = topic;
        this.group = group;
        this.progress = progress;
        this.recorder = recorder;
        this.random = new Random(seed);
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try {
            for (int number = 1; !stopping; number++) {
                runMember(name + "." + number);
            }
        } catch (RuntimeException e) {
            recorder.addFailure(name + " failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runMember(String member) throws InterruptedException {
        settings.put("client.id", member);
        ReaderHistory reader = recorder.reader(member, ReaderHistory.Isolation.READ_UNCOMMITTED);
        long end = System.nanoTime() + random.nextInt(SHORTEST_MS, LONGEST_MS) * 1_000_000L;
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
            new GroupMemberSession(consumer, group, reader, progress)
                    .run(List.of(topic), () -> stopping || (!stayJoined && System.nanoTime() > end));
        } catch (KafkaException e) {
            // For example, a commit rejected after a rebalance, or a coordinator lookup that timed out. An application
            // would start a new consumer.
            TimeUnit.MILLISECONDS.sleep(RESTART_BACKOFF_MS);
        }
    }

    /** Makes the current member stay. */
    void stopChurn() {
        stayJoined = true;
    }

    void stop() {
        stopping = true;
    }

    @Override
    public void close() {
        stop();
        ClientShutdown.join(thread);
    }
}
