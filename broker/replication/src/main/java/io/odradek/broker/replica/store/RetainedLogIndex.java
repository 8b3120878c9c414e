package io.odradek.broker.replica.store;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.CheckpointFile.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of deleted topics on this broker, and the order of the work on each. Confined to the control event loop,
 * except for the totals.
 */
public final class RetainedLogIndex {
    /**
     * A place in the queue of one replica. A log can be restored under another name, so the queues by name do not order
     * that work. A task enters both queues at the same time, which rules out deadlocks.
     */
    final class Turn {
        private final PartitionKey key;
        private final Optional<LogDirectory> directory;
        private final PartitionTaskSerializer.Reservation reservation;

        private Turn(PartitionKey key, Optional<LogDirectory> directory) {
            this.key = key;
            this.directory = directory;
            this.reservation = queues.reserve(queueName(key), null);
        }

        /** Runs {@code task} after the earlier turns; it must finish with {@link #end}. */
        void run(Runnable task) {
            PartitionTaskSerializer.complete(reservation, task);
        }

        void end() {
            openTurns.computeIfPresent(key.topicId(), (_, count) -> count == 1 ? null : count - 1);
            turnsByDirectory.computeIfPresent(directory, (_, count) -> count == 1 ? null : count - 1);
            stalled.remove(key);
            lastTurns.remove(key, this);
            queues.finished(queueName(key));
            if (isSettled(key.topicId())) {
                onSettled.accept(key.topicId());
            }
            List<Runnable> checks = List.copyOf(idleChecks);
            idleChecks.clear();
            checks.forEach(Runnable::run);
        }
    }

    private final Map<UUID, SortedMap<Integer, RetainedLog>> byTopic = new LinkedHashMap<>();
    private final PartitionTaskSerializer queues = new PartitionTaskSerializer();
    private final Map<UUID, Integer> openTurns = new HashMap<>();
    private final Map<PartitionKey, Turn> lastTurns = new HashMap<>();
    private final Set<PartitionKey> stalled = new HashSet<>();
    private final Map<Optional<LogDirectory>, Integer> turnsByDirectory = new HashMap<>();
    private final List<Runnable> idleChecks = new ArrayList<>();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder replicas = new LongAdder();
    private final LongAdder purgedForSpace = new LongAdder();
    private Consumer<UUID> onSettled = _ -> {};

    /** @param listener receives a topic when it {@linkplain #isSettled has settled} */
    void onSettled(Consumer<UUID> listener) {
        onSettled = listener;
    }

    /** @param directory the one in which it works; null if that is not known yet */
    Turn nextTurn(PartitionKey key, @Nullable LogDirectory directory) {
        var turn = new Turn(key, Optional.ofNullable(directory));
        lastTurns.put(key, turn);
        openTurns.merge(key.topicId(), 1, Integer::sum);
        turnsByDirectory.merge(turn.directory, 1, Integer::sum);
        return turn;
    }

    /** A turn in the directory that has the replica's retained log, or is about to; null if there is none, which is the usual case. */
    @Nullable
    Turn restoreTurn(PartitionKey key) {
        @Nullable Turn earlier = lastTurns.get(key);
        if (earlier != null) {
            return nextTurn(key, earlier.directory.orElse(null));
        }
        @Nullable RetainedLog log = get(key);
        return log == null ? null : nextTurn(key, log.directory);
    }

    private static Partition queueName(PartitionKey key) {
        return new Partition(key.topicId().toString(), key.partition());
    }

    /** The replica's current turn waits for disk space. */
    void stalled(PartitionKey key) {
        if (stalled.add(key) && isSettled(key.topicId())) {
            onSettled.accept(key.topicId());
        }
    }

    /** Whether no work on the topic's replicas is left, except what waits for disk space. */
    boolean isSettled(UUID topicId) {
        return openTurns.getOrDefault(topicId, 0)
                == stalled.stream().filter(key -> key.topicId().equals(topicId)).count();
    }

    /** Runs {@code callback} once no log is being moved in that directory. */
    void whenIdle(LogDirectory directory, Runnable callback) {
        if (turnsByDirectory.containsKey(Optional.of(directory)) || turnsByDirectory.containsKey(Optional.empty())) {
            idleChecks.add(() -> whenIdle(directory, callback));
        } else {
            callback.run();
        }
    }

    @Nullable
    RetainedLog get(PartitionKey key) {
        @Nullable SortedMap<Integer, RetainedLog> logs = byTopic.get(key.topicId());
        return logs == null ? null : logs.get(key.partition());
    }

    List<UUID> topicIds() {
        return List.copyOf(byTopic.keySet());
    }

    boolean isEmpty() {
        return byTopic.isEmpty();
    }

    List<RetainedLog> of(UUID topicId) {
        return List.copyOf(
                byTopic.getOrDefault(topicId, Collections.emptySortedMap()).values());
    }

    /** The index must have no log of that replica. */
    void add(RetainedLog log) {
        byTopic.computeIfAbsent(log.key.topicId(), _ -> new TreeMap<>()).put(log.key.partition(), log);
        replicas.increment();
        bytes.add(Math.max(0, log.bytes));
    }

    void measured(RetainedLog log, long size) {
        if (log.equals(get(log.key))) {
            bytes.add(size - Math.max(0, log.bytes));
        }
        log.bytes = size;
    }

    void remove(RetainedLog log) {
        @Nullable SortedMap<Integer, RetainedLog> logs = byTopic.get(log.key.topicId());
        if (logs != null && logs.remove(log.key.partition(), log)) {
            replicas.decrement();
            bytes.add(-Math.max(0, log.bytes));
            if (logs.isEmpty()) {
                byTopic.remove(log.key.topicId());
            }
        }
    }

    void countPurgeForSpace() {
        purgedForSpace.increment();
    }

    public long totalBytes() {
        return bytes.sum();
    }

    public long totalReplicas() {
        return replicas.sum();
    }

    public long totalPurgedForSpace() {
        return purgedForSpace.sum();
    }
}
