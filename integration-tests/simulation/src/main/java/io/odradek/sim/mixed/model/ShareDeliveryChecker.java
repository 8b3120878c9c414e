package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Checks that a share group receives every committed record from its start offset on, unless the record was removed. It receives none
 * before its {@code delivery.time}, against the current {@code share.isolation.level}, or after it was accepted.
 */
public final class ShareDeliveryChecker {
    public static final String GROUP = "mixed-share";

    private record Position(PartitionKey key, long offset) {}

    private final ClusterModel model;
    private final VisibilityChecker visibility;
    private final RemovalRules removal;
    private final Set<Position> delivered = new HashSet<>();
    private final Map<Position, RoundTrip> accepted = new HashMap<>();
    private final Map<PartitionKey, Long> lowestDelivered = new HashMap<>();
    private final Map<String, Integer> requestedPartitions = new HashMap<>();

    /** By topic id, the first partition that was certainly added after the group had subscribed. */
    private final Map<UUID, Integer> firstAdded = new HashMap<>();

    ShareDeliveryChecker(ClusterModel model, VisibilityChecker visibility) {
        this.model = model;
        this.visibility = visibility;
        this.removal = new RemovalRules(model);
    }

    /** A CreatePartitions request is about to be sent. */
    public void addingPartitions(String topic, int count) {
        requestedPartitions.merge(topic, count, Math::max);
    }

    public void assigned(PartitionKey key) {
        TopicModel topic = model.partition(key).topic;
        firstAdded.putIfAbsent(
                key.topicId(), Math.max(topic.initialPartitions, requestedPartitions.getOrDefault(topic.name, 0)));
    }

    public void acquired(PartitionKey key, LogRecord record, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        boolean readCommitted =
                model.images(trip).stream().allMatch(image -> isSet(image, "share.isolation.level", "read_committed"));
        SentRecord sent = visibility.delivered(partition, record, readCommitted, trip);
        if (!model.mayHaveElapsed(0, sent.deliveryMs(), trip.receivedMs())) {
            throw new Violation(
                    ShareDeliveryChecker.class,
                    "%s acquired %s of %s before it was due".formatted(trip, sent, partition));
        }
        Position position = new Position(key, record.offset());
        RoundTrip acceptance = accepted.get(position);
        if (acceptance != null && model.follows(trip, acceptance)) {
            throw new Violation(
                    ShareDeliveryChecker.class,
                    "%s acquired offset %d of %s, which %s had accepted"
                            .formatted(trip, record.offset(), partition, acceptance));
        }
        delivered.add(position);
        lowestDelivered.merge(key, record.offset(), Math::min);
        partition.observe(Feature.SHARE_GROUPS, trip.receivedMs());
        if (model.wasAcknowledgedBefore(sent, sent.deliveryMs())) {
            partition.observe(Feature.DELAY, trip.receivedMs());
        }
    }

    public void accepted(PartitionKey key, long offset, RoundTrip trip) {
        accepted.putIfAbsent(new Position(key, offset), trip);
    }

    /** Describes the first record that the group has yet to receive. */
    public Optional<String> undelivered(PartitionKey key, long nowMs) {
        PartitionModel partition = model.partition(key);
        boolean fromStart = isSet(model.latest(), "share.auto.offset.reset", "earliest")
                || key.partition() >= firstAdded.getOrDefault(key.topicId(), Integer.MAX_VALUE);
        long start = fromStart ? 0 : lowestDelivered.getOrDefault(key, Long.MAX_VALUE);
        return partition.records.tailMap(Math.max(start, partition.logStart())).entrySet().stream()
                .filter(entry -> entry.getValue().transaction().isCommitted()
                        && !delivered.contains(new Position(key, entry.getKey()))
                        && !removal.mayBeCompacted(partition, entry.getKey(), entry.getValue(), nowMs))
                .findFirst()
                .map(entry -> "the share group has not received %s at offset %d of %s"
                        .formatted(entry.getValue(), entry.getKey(), partition));
    }

    private static boolean isSet(ClusterImage image, String config, String value) {
        return value.equals(image.configsOf(ConfigResource.group(GROUP)).get(config));
    }
}
