package io.odradek.broker.coordinator.txn;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.TransactionLogKey;
import io.odradek.wire.coordinator.TransactionLogValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What is known of one transactional id, as its newest record says. Immutable.
 *
 * @param producer who may write; the markers of an ending transaction have its epoch
 * @param previousId the producer id before the last one was used up; -1 if there was none
 * @param successor who may write once the ending transaction has ended; {@link ProducerIdAndEpoch#NONE} for
 *     the same
 * @param partitions of the transaction, by topic
 * @param startedMs when its first partition came, -1 before that; no two of an id have the same
 * @param version of the protocol that its client speaks: 2 with a new epoch at every end (KIP-890)
 */
record TransactionMetadata(
        ProducerIdAndEpoch producer,
        long previousId,
        ProducerIdAndEpoch successor,
        int timeoutMs,
        TransactionState state,
        SortedMap<String, SortedSet<Integer>> partitions,
        long startedMs,
        long updatedMs,
        short version) {

    private static final short FLEXIBLE = 1;
    private static final long ID_BYTES = 352;
    private static final long TOPIC_BYTES = 192;
    private static final long PARTITION_BYTES = 64;

    static TransactionMetadata create(long producerId, int timeoutMs, long nowMs) {
        return new TransactionMetadata(
                new ProducerIdAndEpoch(producerId, (short) 0),
                -1,
                ProducerIdAndEpoch.NONE,
                timeoutMs,
                TransactionState.EMPTY,
                Collections.emptySortedMap(),
                -1,
                nowMs,
                (short) 0);
    }

    static TransactionMetadata of(TransactionLogValue value) {
        SortedMap<String, SortedSet<Integer>> partitions = new TreeMap<>();
        List<TransactionLogValue.PartitionsSchema> topics = value.transactionPartitions();
        if (topics != null) {
            topics.forEach(t ->
                    partitions.computeIfAbsent(t.topic(), _ -> new TreeSet<>()).addAll(t.partitionIds()));
        }
        return new TransactionMetadata(
                new ProducerIdAndEpoch(value.producerId(), value.producerEpoch()),
                value.previousProducerId(),
                new ProducerIdAndEpoch(value.nextProducerId(), value.nextProducerEpoch()),
                value.transactionTimeoutMs(),
                TransactionState.of(value.transactionStatus()),
                partitions,
                value.transactionStartTimestampMs(),
                value.transactionLastUpdateTimestampMs(),
                value.clientTransactionVersion());
    }

    /** An estimate of the heap that the coordinator needs for it. */
    long heapBytes(String id) {
        long bytes = ID_BYTES + 2L * id.length();
        for (SortedSet<Integer> ofTopic : partitions.values()) {
            bytes += TOPIC_BYTES + PARTITION_BYTES * ofTopic.size();
        }
        return bytes;
    }

    CoordinatorRecord record(String id) {
        List<TransactionLogValue.PartitionsSchema> topics = new ArrayList<>();
        partitions.forEach(
                (topic, ids) -> topics.add(new TransactionLogValue.PartitionsSchema(topic, List.copyOf(ids))));
        var value = new TransactionLogValue(
                producer.id(),
                previousId,
                successor.id(),
                producer.epoch(),
                successor.epoch(),
                timeoutMs,
                state.id(),
                topics,
                updatedMs,
                startedMs,
                version);
        return CoordinatorRecord.of(new TransactionLogKey(id), value, FLEXIBLE);
    }

    /** Who may write, now or once the ending transaction has ended. */
    ProducerIdAndEpoch writer() {
        return state.isPreparing() && successor.id() >= 0 ? successor : producer;
    }

    boolean containsAll(Map<String, ? extends Iterable<Integer>> requested) {
        for (Map.Entry<String, ? extends Iterable<Integer>> topic : requested.entrySet()) {
            SortedSet<Integer> known = partitions.getOrDefault(topic.getKey(), Collections.emptySortedSet());
            for (int partition : topic.getValue()) {
                if (!known.contains(partition)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The same with more partitions; begins if it had none. */
    TransactionMetadata with(Map<String, ? extends Iterable<Integer>> more, short clientVersion, long nowMs) {
        boolean begins = state != TransactionState.ONGOING;
        SortedMap<String, SortedSet<Integer>> all = new TreeMap<>();
        if (!begins) {
            partitions.forEach((topic, ids) -> all.put(topic, new TreeSet<>(ids)));
        }
        more.forEach((topic, ids) -> {
            SortedSet<Integer> known = all.computeIfAbsent(topic, _ -> new TreeSet<>());
            for (int id : ids) {
                known.add(id);
            }
        });
        return new TransactionMetadata(
                producer,
                previousId,
                ProducerIdAndEpoch.NONE,
                timeoutMs,
                TransactionState.ONGOING,
                all,
                begins ? Math.max(nowMs, updatedMs + 1) : startedMs,
                Math.max(nowMs, updatedMs + 1),
                clientVersion);
    }

    /**
     * Its end is decided: markers of {@code markerProducer} go to the partitions, then comes {@code next}.
     * Partitions may look for a new epoch only where there is one: some clients name their partitions by
     * the newer version of the protocol, and end the transaction by the older.
     */
    TransactionMetadata prepare(boolean commit, ProducerIdAndEpoch markerProducer, ProducerIdAndEpoch next, long nowMs) {
        boolean newEpoch = !markerProducer.equals(producer);
        return new TransactionMetadata(
                markerProducer,
                previousId,
                next,
                timeoutMs,
                TransactionState.prepareState(commit),
                partitions,
                startedMs,
                Math.max(nowMs, updatedMs),
                newEpoch ? version : (short) Math.min(version, TransactionCoordinator.BEFORE_KIP_890));
    }

    /** All partitions have their markers. */
    TransactionMetadata complete(long nowMs) {
        boolean changes = successor.id() >= 0 && successor.id() != producer.id();
        return new TransactionMetadata(
                successor.id() >= 0 ? successor : producer,
                changes ? producer.id() : previousId,
                ProducerIdAndEpoch.NONE,
                timeoutMs,
                TransactionState.completeState(state == TransactionState.PREPARE_COMMIT),
                Collections.emptySortedMap(),
                -1,
                Math.max(nowMs, updatedMs),
                version);
    }

    /** Somebody new may write, and nothing has been written. */
    TransactionMetadata initialized(ProducerIdAndEpoch by, int newTimeoutMs, long nowMs) {
        return new TransactionMetadata(
                by,
                by.id() == producer.id() ? previousId : producer.id(),
                ProducerIdAndEpoch.NONE,
                newTimeoutMs,
                TransactionState.EMPTY,
                Collections.emptySortedMap(),
                -1,
                Math.max(nowMs, updatedMs),
                version);
    }
}
