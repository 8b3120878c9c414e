package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.ReaderHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A consumer with manually assigned partitions that reads continuously from the beginning. Optionally it also seeks
 * back at random to offsets that it has already read.
 */
final class SteadyReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    /** On average, one in this many polls is followed by a seek. */
    private static final int POLLS_PER_SEEK = 20;

    /** The maximum distance of a seek, in offsets. */
    private static final int MAX_REWIND = 1_000;

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final List<TopicPartition> partitions;
    private final ReaderHistory reader;
    private final HistoryRecorder recorder;
    private final boolean rewinds;
    private final Random random;
    private final ReadProgress progress = new ReadProgress();
    private final Thread thread;
    private volatile boolean stopping;
    private volatile boolean rewindsDisabled;

    SteadyReader(
            String name,
            Map<String, Object> settings,
            List<Partition> partitions,
            boolean rewinds,
            long seed,
            HistoryRecorder recorder) {
        var all = new HashMap<>(settings);
        all.put("client.id", name);
        // OFFSET_OUT_OF_RANGE is a finding and must not cause a reset.
        all.put("auto.offset.reset", "none");
        all.put("enable.auto.commit", "false");
        var bytes = new ByteArrayDeserializer();
        this.consumer = new KafkaConsumer<>(all, bytes, bytes);
        this.partitions = partitions.stream().map(Polls::topicPartition).toList();
        this.reader = recorder.reader(
                name,
                "read_committed".equals(all.get("isolation.level"))
                        ? ReaderHistory.Isolation.READ_COMMITTED
                        : ReaderHistory.Isolation.READ_UNCOMMITTED);
        this.recorder = recorder;
        this.rewinds = rewinds;
        this.random = new Random(seed);
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try (consumer) {
            consumer.assign(partitions);
            partitions.forEach(p -> consumer.seek(p, 0));
            while (!stopping) {
                for (ReaderEvent.Poll poll : Polls.of(consumer.poll(POLL))) {
                    reader.add(poll);
                    progress.update(poll);
                }
                if (rewinds && !rewindsDisabled && random.nextInt(POLLS_PER_SEEK) == 0) {
                    rewind();
                }
            }
        } catch (WakeupException stopped) {
            // Woken up by close().
        } catch (RuntimeException e) {
            recorder.addFailure(reader.name() + " failed: " + e);
        }
    }

    private void rewind() {
        TopicPartition to = partitions.get(random.nextInt(partitions.size()));
        long next = progress.next(Polls.partition(to));
        long offset = Math.max(0, next - random.nextInt(MAX_REWIND));
        consumer.seek(to, offset);
        reader.add(new ReaderEvent.PositionReset(System.nanoTime(), Polls.partition(to), "seek to offset " + offset));
    }

    /** Stops seeking back, so that the reader reaches the end. */
    void stopRewinding() {
        rewindsDisabled = true;
    }

    ReadProgress progress() {
        return progress;
    }

    @Override
    public void close() {
        stopping = true;
        consumer.wakeup();
        ClientShutdown.join(thread);
    }
}
