package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Every record known to have been in a partition, from acknowledgements and reads. Nothing is ever removed. */
final class PartitionModel {
    final PartitionKey key;
    final TopicModel topic;
    final SimPartition address;
    final NavigableMap<Long, SentRecord> records = new TreeMap<>();

    /** Each new highest log start offset, and when it was first observed. */
    final NavigableMap<Long, Long> logStarts = new TreeMap<>(Map.of(0L, 0L));

    /** By broker, the first offset that it serves from its own disk, as of the last poll in which it was the leader. */
    final Map<Integer, Long> localStarts = new HashMap<>();

    /** By offset, the timestamps of the records that were read. */
    final NavigableMap<Long, Long> timestamps = new TreeMap<>();

    /** The highest end offset of a remote log. */
    long uploadedEnd;

    private final Map<Integer, Long> lastOffsetById = new HashMap<>();
    private final Map<Feature, Long> lastEffectMs = new EnumMap<>(Feature.class);
    private final FeatureCoverage coverage;

    PartitionModel(PartitionKey key, TopicModel topic, FeatureCoverage coverage) {
        this.key = key;
        this.topic = topic;
        this.address = new SimPartition(topic.name, key.partition());
        this.coverage = coverage;
    }

    void put(long offset, SentRecord record) {
        if (!isTargetOf(record)) {
            throw new Violation(
                    PartitionModel.class,
                    "%s has %s, which was sent to %s of topic id %s"
                            .formatted(this, record, record.address(), record.topicId()));
        }
        SentRecord previous = records.put(offset, record);
        if (previous != null && previous.id() != record.id()) {
            throw new Violation(
                    PartitionModel.class,
                    "offset %d of %s had %s and now has %s".formatted(offset, this, previous, record));
        }
        lastOffsetById.merge(record.id(), offset, Math::max);
    }

    boolean isTargetOf(SentRecord record) {
        return record.address().equals(address)
                && (record.topicId() == null || key.topicId().equals(record.topicId()));
    }

    /** Also true for a record that was neither acknowledged nor read. */
    boolean mayHaveAfter(long offset, SentRecord record) {
        return isTargetOf(record) && lastOffsetById.getOrDefault(record.id(), Long.MAX_VALUE) > offset;
    }

    long logStart() {
        return logStarts.lastKey();
    }

    void observe(Feature feature, long nowMs) {
        lastEffectMs.put(feature, nowMs);
        for (Feature other : lastEffectMs.keySet()) {
            if (other != feature && recentlyObserved(other, nowMs)) {
                coverage.met(feature, other);
            }
        }
    }

    boolean recentlyObserved(Feature feature, long nowMs) {
        return observedSince(feature, nowMs - FeatureCoverage.WINDOW_MS);
    }

    boolean observedSince(Feature feature, long sinceMs) {
        return lastEffectMs.getOrDefault(feature, Long.MIN_VALUE) >= sinceMs;
    }

    @Override
    public String toString() {
        return address + " (" + key.topicId() + ")";
    }
}
