package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that the log start offset passes only records that DeleteRecords or retention may remove, and that deleted records are not served. */
public final class LogStartChecker {
    /** A DeleteRecords request. It names its topic, so until the response it may apply to any topic of that name. */
    public static final class Deletion {
        private final SimPartition address;
        private final long offset;
        private final long sentMs;
        private @Nullable PartitionKey target;
        private @Nullable RoundTrip confirmation;

        private Deletion(SimPartition address, long offset, long sentMs) {
            this.address = address;
            this.offset = offset;
            this.sentMs = sentMs;
        }
    }

    private record Range(PartitionModel partition, long from, long to) {}

    private final ClusterModel model;
    private final RemovalRules removal;
    private final List<Deletion> deletions = new ArrayList<>();

    /** When each was first observed. */
    private final Map<Range, Long> missingRanges = new LinkedHashMap<>();

    LogStartChecker(ClusterModel model) {
        this.model = model;
        this.removal = new RemovalRules(model);
    }

    public Deletion deleting(SimPartition address, long offset, long nowMs) {
        deletions.add(new Deletion(address, offset, nowMs));
        return deletions.getLast();
    }

    public void responded(Deletion deletion, ErrorCode error, long lowWatermark, RoundTrip trip) {
        PartitionKey target = model.resolve(deletion.address, trip).orElse(null);
        deletion.target = target;
        if (error == ErrorCode.POLICY_VIOLATION || error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            deletions.remove(deletion);
        } else if (error == ErrorCode.NONE && target != null) {
            if (lowWatermark < deletion.offset) {
                throw new Violation(
                        LogStartChecker.class,
                        "%s deleted %s before offset %d, but the low watermark is %d"
                                .formatted(trip, deletion.address, deletion.offset, lowWatermark));
            }
            deletion.confirmation = trip;
            startsAtOrAfter(target, lowWatermark, trip.receivedMs());
        }
    }

    public void startsAtOrAfter(PartitionKey key, long offset, long nowMs) {
        PartitionModel partition = model.partition(key);
        if (offset > partition.logStart()) {
            partition.logStarts.put(offset, nowMs);
            long requested = requestedStart(partition, nowMs);
            if (offset >= requested) {
                partition.observe(offset == requested ? Feature.DELETE_RECORDS : Feature.RETENTION, nowMs);
            }
        }
    }

    /** A replica that may become the leader lacks these offsets, and the bucket lacks them too. */
    public void missingOnReplica(PartitionKey key, long from, long to, long nowMs) {
        PartitionModel partition = model.partition(key);
        long start = Math.max(from, partition.logStart());
        if (start < to) {
            missingRanges.putIfAbsent(new Range(partition, start, to), nowMs);
        }
    }

    /** A lookup by time may pass only records that are older or removed. */
    public void lookedUp(PartitionKey key, long targetMs, long offset, long timestampMs, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        if (timestampMs < targetMs || partition.timestamps.getOrDefault(offset, timestampMs) != timestampMs) {
            throw new Violation(
                    LogStartChecker.class,
                    "%s looked up %d in %s, and received offset %d with the timestamp %d"
                            .formatted(trip, targetMs, partition, offset, timestampMs));
        }
        served(key, offset, trip);
        partition.timestamps.headMap(offset).forEach((passed, passedMs) -> {
            if (passedMs >= targetMs && passed >= partition.logStart()) {
                missingRanges.putIfAbsent(new Range(partition, passed, passed + 1), trip.receivedMs());
            }
        });
    }

    /** A confirmed deletion outlasts restarts and elections.  */
    public void served(PartitionKey key, long offset, RoundTrip trip) {
        if (offset < model.partition(key).localStarts.getOrDefault(trip.broker(), 0L)) {
            model.observe(key, Feature.REMOTE_READ, trip.receivedMs());
        }
        for (Deletion deletion : deletions) {
            RoundTrip confirmation = deletion.confirmation;
            if (confirmation != null
                    && offset < deletion.offset
                    && key.equals(deletion.target)
                    && model.follows(trip, confirmation)) {
                throw new Violation(
                        LogStartChecker.class,
                        "%s received offset %d of %s after %s deleted the records before %d"
                                .formatted(trip, offset, model.partition(key), confirmation, deletion.offset));
            }
        }
    }

    private long requestedStart(PartitionModel partition, long atMs) {
        return deletions.stream()
                .filter(deletion -> deletion.sentMs <= atMs && deletion.address.equals(partition.address))
                .filter(deletion -> deletion.target == null || deletion.target.equals(partition.key))
                .mapToLong(deletion -> deletion.offset)
                .max()
                .orElse(0);
    }

    void finish() {
        for (PartitionModel partition : model.partitions()) {
            partition.records.headMap(partition.logStart()).forEach((offset, record) -> {
                long goneMs = Objects.requireNonNull(partition.logStarts.higherEntry(offset))
                        .getValue();
                requireRemovable(partition, offset, record, goneMs, "was deleted");
            });
        }
        missingRanges.forEach((range, goneMs) -> range.partition
                .records
                .subMap(range.from, range.to)
                .forEach((offset, record) -> requireRemovable(
                        range.partition, offset, record, goneMs, "was missing on a replica or in a lookup")));
    }

    private void requireRemovable(PartitionModel partition, long offset, SentRecord record, long goneMs, String how) {
        if (offset >= requestedStart(partition, goneMs)
                && !removal.mayHaveExpired(partition, record, goneMs)
                && !removal.mayBeCompacted(partition, offset, record, goneMs)
                && !removal.mayBeDiscarded(partition, offset, record, goneMs)) {
            throw new Violation(
                    LogStartChecker.class,
                    "%s at offset %d of %s %s by %d ms under %s"
                            .formatted(
                                    record,
                                    offset,
                                    partition,
                                    how,
                                    goneMs,
                                    new LinkedHashSet<>(
                                            partition.topic.policies.onAnyBroker(record.sentMs(), goneMs))));
        }
    }
}
