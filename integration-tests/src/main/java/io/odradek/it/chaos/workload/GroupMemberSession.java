package io.odradek.it.chaos.workload;

import io.odradek.it.history.GroupHistory;
import io.odradek.it.history.Partition;
import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.ReaderHistory;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * One consumer's membership in a group, from joining to leaving. It reads, commits what it received, and records its
 * start offset in every partition assigned to it. Confined to its thread.
 */
final class GroupMemberSession implements ConsumerRebalanceListener {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long COMMIT_EVERY_MS = 1_000;

    /** How long a commit that got no response may still take effect. */
    private static final long UNCERTAIN_COMMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final GroupHistory group;
    private final ReaderHistory reader;
    private final ReadProgress progress;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<Partition, Long> owned = new HashMap<>();
    private final Set<Partition> started = new HashSet<>();

    GroupMemberSession(
            KafkaConsumer<byte[], byte[]> consumer, GroupHistory group, ReaderHistory reader, ReadProgress progress) {
        this.consumer = consumer;
        this.group = group;
        this.reader = reader;
        this.progress = progress;
    }

    /** Reads until {@code stop} is true. A Kafka exception ends the session, as it would end an application. */
    void run(Collection<String> topics, java.util.function.BooleanSupplier stop) {
        consumer.subscribe(topics, this);
        long committed = System.nanoTime();
        while (!stop.getAsBoolean()) {
            for (ReaderEvent.Poll poll : Polls.of(consumer.poll(POLL))) {
                recordPoll(poll);
            }
            if (System.nanoTime() - committed > COMMIT_EVERY_MS * 1_000_000) {
                commit();
                committed = System.nanoTime();
            }
        }
        commit();
    }

    private void recordPoll(ReaderEvent.Poll poll) {
        Partition partition = poll.partition();
        if (started.add(partition)) {
            group.add(new GroupHistory.Start(
                    reader.name(), partition, owned.getOrDefault(partition, 0L), poll.offsets()[0]));
        }
        reader.add(poll);
        progress.update(poll);
        positions.put(Polls.topicPartition(partition), poll.offsets()[poll.offsets().length - 1] + 1);
    }

    private void commit() {
        if (positions.isEmpty()) {
            return;
        }
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        positions.forEach((p, next) -> offsets.put(p, new OffsetAndMetadata(next)));
        long begin = System.nanoTime();
        boolean acknowledged = false;
        try {
            consumer.commitSync(offsets);
            acknowledged = true;
        } finally {
            long end = System.nanoTime() + (acknowledged ? 0 : UNCERTAIN_COMMIT_NANOS);
            for (var entry : Map.copyOf(positions).entrySet()) {
                group.add(new GroupHistory.Commit(
                        reader.name(), Polls.partition(entry.getKey()), entry.getValue(), begin, end, acknowledged));
            }
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        long now = System.nanoTime();
        for (TopicPartition partition : partitions) {
            Partition assigned = Polls.partition(partition);
            reader.add(new ReaderEvent.PositionReset(now, assigned, "assigned"));
            owned.put(assigned, now);
            started.remove(assigned);
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        try {
            commit();
        } finally {
            drop(partitions, "revoked");
        }
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        drop(partitions, "lost");
    }

    private void drop(Collection<TopicPartition> partitions, String reason) {
        long now = System.nanoTime();
        for (TopicPartition partition : partitions) {
            positions.remove(partition);
            owned.remove(Polls.partition(partition));
            reader.add(new ReaderEvent.PositionReset(now, Polls.partition(partition), reason));
        }
    }
}
