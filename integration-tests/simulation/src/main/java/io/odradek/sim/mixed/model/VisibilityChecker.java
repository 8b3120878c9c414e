package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker.Violation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks that a consumer sees only records that were sent to the partition, are due, and are committed if it uses read_committed. It sees every
 * record that compaction may not have removed. Skipped offsets are checked at the end, when all acknowledgements are in.
 */
public final class VisibilityChecker {
    private record Skip(PartitionModel partition, long offset, boolean readCommitted) {}

    private final ClusterModel model;
    private final RemovalRules removal;
    private final Map<Skip, RoundTrip> firstSkips = new LinkedHashMap<>();
    private final Set<Skip> fetchSkips = new HashSet<>();
    private final BitSet deliveredIds = new BitSet();

    VisibilityChecker(ClusterModel model) {
        this.model = model;
        this.removal = new RemovalRules(model);
    }

    public void fetched(PartitionKey key, FetchedRecords fetched, boolean readCommitted, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        fetched.records().forEach(record -> delivered(partition, record, readCommitted, trip));
        for (Skip skip : skips(partition, fetched, readCommitted)) {
            SentRecord skipped = partition.records.get(skip.offset);
            firstSkips.putIfAbsent(skip, trip);
            if (fetchSkips.add(skip) && skipped != null && skipped.transaction().isCommitted()) {
                partition.observe(Feature.COMPACTION, trip.receivedMs());
            }
        }
    }

    /** Checks a whole log, read at one instant. Only such a read shows that a tombstone went before the value it deletes. */
    public void scanned(PartitionKey key, FetchedRecords log, boolean readCommitted, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        Map<Integer, LogRecord> lastByKey = new HashMap<>();
        log.records()
                .forEach(record -> lastByKey.put(
                        identify(partition, record, readCommitted, trip).key(), record));
        for (Skip skip : skips(partition, log, readCommitted)) {
            firstSkips.putIfAbsent(skip, trip);
            SentRecord skipped = partition.records.get(skip.offset);
            if (readCommitted && skipped != null && skipped.transaction().isCommitted()) {
                LogRecord last = lastByKey.get(skipped.key());
                if (last != null && last.value() != null && last.offset() < skip.offset) {
                    throw violation(
                            trip,
                            "found a stale value at offset " + last.offset() + " without",
                            skipped,
                            partition,
                            skip.offset);
                }
            }
        }
    }

    SentRecord delivered(PartitionModel partition, LogRecord record, boolean readCommitted, RoundTrip trip) {
        SentRecord sent = identify(partition, record, readCommitted, trip);
        if (!deliveredIds.get(sent.id())) {
            deliveredIds.set(sent.id());
            long delayMs = partition.topic.delayMs(sent, trip.receivedMs());
            if (!model.mayHaveElapsed(sent.sentMs(), delayMs, trip.receivedMs())) {
                throw violation(
                        trip, "received, within the delay of " + delayMs + " ms,", sent, partition, record.offset());
            }
            if (model.wasAcknowledgedBefore(sent, sent.sentMs() + delayMs)) {
                partition.observe(Feature.DELAY, trip.receivedMs());
            }
        }
        return sent;
    }

    private SentRecord identify(PartitionModel partition, LogRecord record, boolean readCommitted, RoundTrip trip) {
        SentRecord sent = model.identify(record)
                .orElseThrow(() -> violation(trip, "received the unknown", record, partition, record.offset()));
        partition.put(record.offset(), sent);
        partition.timestamps.put(record.offset(), record.timestamp());
        if (readCommitted) {
            if (!sent.transaction().mayBeCommittedAt(trip.receivedMs())) {
                throw violation(trip, "received with read_committed", sent, partition, record.offset());
            }
            sent.transaction().confirmCommit();
        }
        return sent;
    }

    private static List<Skip> skips(PartitionModel partition, FetchedRecords fetched, boolean readCommitted) {
        Set<Long> present = fetched.records().stream().map(LogRecord::offset).collect(Collectors.toSet());
        return LongStream.range(fetched.from(), fetched.next())
                .filter(offset -> !present.contains(offset))
                .mapToObj(offset -> new Skip(partition, offset, readCommitted))
                .toList();
    }

    void finish() {
        firstSkips.forEach((skip, trip) -> {
            SentRecord record = skip.partition.records.get(skip.offset);
            if (record != null
                    && (record.transaction().isCommitted() || !skip.readCommitted)
                    && !removal.mayBeCompacted(skip.partition, skip.offset, record, trip.receivedMs())) {
                throw violation(trip, "did not receive", record, skip.partition, skip.offset);
            }
        });
        // A retry may be appended again only when the first copy, and with it the producer's state, has been deleted.
        for (PartitionModel partition : model.partitions()) {
            partition.records.tailMap(partition.logStart()).forEach((offset, record) -> {
                if (partition.mayHaveAfter(offset, record)) {
                    throw new Violation(
                            VisibilityChecker.class,
                            "%s at offset %d of %s was appended twice".formatted(record, offset, partition));
                }
            });
        }
    }

    private static Violation violation(
            RoundTrip trip, String what, Object record, PartitionModel partition, long offset) {
        return new Violation(
                VisibilityChecker.class,
                "%s %s %s at offset %d of %s".formatted(trip, what, record, offset, partition));
    }
}
