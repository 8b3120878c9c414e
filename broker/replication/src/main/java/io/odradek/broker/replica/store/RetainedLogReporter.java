package io.odradek.broker.replica.store;

import io.odradek.broker.metadata.DeletedTopicReportSender;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the controller which replicas of each deleted topic this broker has, wherever the metadata says otherwise. One
 * report is in flight at a time. Confined to the control event loop.
 */
final class RetainedLogReporter {
    private static final long RETRY_NANOS = 500_000_000;

    private final RetainedLogs logs;
    private final DeletedTopicReportSender sender;
    private final Shard control;
    private final SequencedSet<UUID> unchecked = new LinkedHashSet<>();
    private boolean active;
    private boolean closed;

    RetainedLogReporter(RetainedLogs logs, DeletedTopicReportSender sender, Shard control) {
        this.logs = logs;
        this.sender = sender;
        this.control = control;
    }

    /** The topic's logs or its metadata have changed. */
    void changed(UUID topicId) {
        unchecked.add(topicId);
        if (!active) {
            active = true;
            // Later, so that all work that the same metadata change starts has been queued.
            control.execute(this::sendNext);
        }
    }

    void close() {
        closed = true;
    }

    private void sendNext() {
        while (!closed && !unchecked.isEmpty()) {
            UUID topicId = unchecked.removeFirst();
            Optional<DeletedTopicReport> report =
                    logs.image().deletedTopics().retained(topicId).flatMap(this::report);
            if (report.isPresent()) {
                sender.send(report.get(), error -> control.execute(() -> onResponse(topicId, error)));
                return;
            }
        }
        active = false;
    }

    private void onResponse(UUID topicId, ErrorCode error) {
        if (error == ErrorCode.NONE) {
            sendNext();
        } else {
            unchecked.add(topicId);
            Shard.Timer _ = control.schedule(this::sendNext, RETRY_NANOS);
        }
    }

    /** Empty if there is nothing to report, or not yet. */
    private Optional<DeletedTopicReport> report(DeletedTopic topic) {
        int self = logs.brokerId();
        List<RetainedLog> held = logs.index().of(topic.id());
        Set<Integer> missing = topic.partitions().stream()
                .filter(partition -> partition.isReplica(self))
                .map(PartitionImage::partition)
                .collect(Collectors.toCollection(HashSet::new));
        @Nullable BrokerImage broker = logs.image().brokers().get(self);
        if (missing.isEmpty()
                || broker == null
                || !logs.index().isSettled(topic.id())
                || held.stream().anyMatch(log -> log.bytes == RetainedLog.UNMEASURED)) {
            return Optional.empty();
        }
        long bytes = 0;
        DeletedTopic.RetainedReplicas known = topic.replicasOf(self);
        // Once a log is purged, only the metadata remembers its end.
        Map<Integer, Long> purgedEnds = new HashMap<>(known.purgedEnds());
        for (RetainedLog log : held) {
            if (log.directory.isOnline() && !log.released) {
                missing.remove(log.key.partition());
                bytes += log.bytes;
            } else if (log.released && log.endOffset >= 0) {
                purgedEnds.put(log.key.partition(), log.endOffset);
            }
        }
        DeletedTopic.RetainedReplicas actual = known.reported(bytes, missing, purgedEnds);
        return actual.equals(topic.replicas().get(self))
                ? Optional.empty()
                : Optional.of(DeletedTopicReport.newBuilder()
                        .setTopicId(Uuids.toProto(topic.id()))
                        .setDeletionOffset(topic.deletionOffset())
                        .setBrokerId(self)
                        .setBrokerEpoch(broker.epoch())
                        .setReplicas(DeletedTopicRecords.toProto(actual))
                        .setDiskPressure(held.stream().anyMatch(log -> log.released))
                        .build());
    }
}
