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
 * The state of one transactional id, as stored in its latest record. Immutable.
 *
 * @param producer the producer that may write; the markers of a completing transaction carry its epoch
 * @param previousId the producer id before the last epoch exhaustion; -1 if there was none
 * @param successor the producer that may write once the transaction has completed;
 *     {@link ProducerIdAndEpoch#NONE} if it is the same
 * @param partitions of the transaction, by topic
 * @param startedMs when its first partition was added, -1 before that; unique among the transactions of one id
 * @param version the client's transaction version: 2 if every EndTxn bumps the epoch (KIP-890)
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

    /** Its estimated heap size in the coordinator. */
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

    /** The producer that may write, now or once the transaction has completed. */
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

    /** Adds partitions, and begins a transaction if none is ongoing. */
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
     * Moves to PrepareCommit or PrepareAbort: markers carry {@code markerProducer}, and {@code next} writes afterwards.
     * The version stays 2 only if the epoch is bumped, because partitions then expect a new epoch; some clients add
     * partitions with version 2 and end the transaction with version 1.
     */
    TransactionMetadata prepare(
            boolean commit, ProducerIdAndEpoch markerProducer, ProducerIdAndEpoch next, long nowMs) {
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

    /** Moves to CompleteCommit or CompleteAbort once all partitions have their markers. */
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

    /** Moves to Empty with a newly initialized producer. */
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
