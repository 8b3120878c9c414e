package io.odradek.controller.state.topic;

import io.odradek.config.DeletedTopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.tiering.RemoteLogRules;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which deleted topics are retained, and when they are purged. */
public final class DeletedTopicRetention {
    /** With the records before it, a deleted topic must fit into one metadata batch, even where it is stored in base64. */
    private static final int RECORD_BYTES_MAX = 9 << 19;

    /** How long a restored topic's markers and former names are kept: far longer than any transaction. */
    private static final long RESTORED_MS = TimeUnit.DAYS.toMillis(1);

    /** How many purges the metadata remembers for brokers and disks that return later. */
    static final int PURGES_MAX = 10_000;

    private DeletedTopicRetention() {}

    /** The records that retain a topic which is being deleted; none if its data is to be removed immediately. */
    static List<MetadataRecord> onDeletion(
            CommandContext context, ClusterImage image, TopicImage topic, long wallMs, long retentionMsMin)
            throws ItemRejectedException {
        long retentionMs = Math.max(retentionMsMin, DeletedTopics.retentionMs(image, staticRetentionMs(context)));
        if (retentionMs == 0 || CoordinatorTopics.contains(topic.name())) {
            @Nullable DeletedTopic restored = image.deletedTopics().byId().get(topic.id());
            return Stream.concat(
                            Stream.ofNullable(restored).map(earlier -> DeletedTopicRecords.remove(earlier.id())),
                            onFinalDeletion(context, image, topic.id(), wallMs, false).stream())
                    .toList();
        }
        long expiresMs = wallMs + Math.min(retentionMs, Long.MAX_VALUE - wallMs);
        var readers = new TopicReaders(image, context).toStore(topic.name());
        MetadataRecord record =
                DeletedTopicRecords.retain(image, topic, readers, wallMs, expiresMs, context.nextOffset());
        if (topic.partitions().size() > maxPartitions(context) || record.getSerializedSize() > RECORD_BYTES_MAX) {
            throw new ItemRejectedException(
                    ErrorCode.POLICY_VIOLATION,
                    "Topic '%s' has too many partitions to be restored later (see %s). To delete it for good, set %s=0 first."
                            .formatted(
                                    topic.name(),
                                    DeletedTopicKeys.MAX_PARTITIONS.name(),
                                    DeletedTopicKeys.RETENTION_MS.name()));
        }
        return List.of(record);
    }

    /**
     * Purges a deleted topic with its remote logs, or forgets that a restored one was deleted.
     *
     * @param requested whether an operator has asked for this purge
     */
    public static List<MetadataRecord> remove(
            CommandContext context, ClusterImage image, DeletedTopic topic, long wallMs, boolean requested) {
        List<MetadataRecord> records = new ArrayList<>(List.of(DeletedTopicRecords.remove(topic.id())));
        if (!topic.isRestored()) {
            records.addAll(onFinalDeletion(context, image, topic.id(), wallMs, requested));
        }
        return records;
    }

    private static List<MetadataRecord> onFinalDeletion(
            CommandContext context, ClusterImage image, UUID id, long wallMs, boolean requested) {
        List<MetadataRecord> records =
                new ArrayList<>(RemoteLogRules.onFinalDeletion(image, id, wallMs, context.nextOffset(), requested));
        records.add(DeletedTopicRecords.purged(id, wallMs));
        return records;
    }

    /** Whether {@link #purgeExpired} may have something to do. */
    public static boolean needsExpiry(DeletedTopics deleted) {
        return !deleted.byId().isEmpty() || deleted.purgedMs().size() > PURGES_MAX;
    }

    private static void forgetOldestPurges(DeletedTopics deleted, MetadataBatchBuilder batch) {
        int excess = deleted.purgedMs().size() - PURGES_MAX;
        if (excess > 0) {
            deleted.purgedMs().entrySet().stream()
                    .sorted(Map.Entry.<UUID, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                    .limit(excess)
                    .takeWhile(_ -> !batch.full())
                    .forEachOrdered(purge -> batch.add(DeletedTopicRecords.forgetPurge(purge.getKey())));
        }
    }

    /** The record that stores a new cluster's default. An imported cluster counts as an existing one. */
    public static List<MetadataRecord> onBootstrap(CommandContext context) {
        long initialMs =
                DeletedTopicKeys.INITIAL_RETENTION_MS.in(context.settings().staticConfigs());
        return initialMs > 0 && context.settings().imported().isEmpty()
                ? List.of(DeletedTopicRecords.initialRetention(initialMs))
                : List.of();
    }

    /** Publishes this controller's static retention, so that brokers can tell clients the effective value. */
    public static Decision<Boolean> publishRetention(CommandContext context) {
        OptionalLong own = staticRetentionMs(context);
        boolean known = own.equals(context.image().deletedTopics().defaults().controllerMs());
        return known || context.image().clusterId().isEmpty()
                ? Decision.reply(false)
                : Decision.of(List.of(DeletedTopicRecords.controllerRetention(own)), true)
                        .because(CauseCode.CONTROLLER_ELECTION.because("it has another static retention"));
    }

    /** Purges one batch of the topics that have expired or exceed the limit; replies with whether more are due. */
    public static Decision<Boolean> purgeExpired(CommandContext context, long wallMs) {
        List<DeletedTopic> all = context.image().deletedTopics().byId().values().stream()
                .sorted(DeletedTopics.BY_AGE)
                .toList();
        long excess = all.stream()
                        .filter(topic -> !topic.isRestored())
                        .mapToLong(topic -> topic.partitions().size())
                        .sum()
                - maxPartitions(context);
        MetadataBatchBuilder batch = new MetadataBatchBuilder(context);
        boolean overLimit = false;
        for (int i = 0; i < all.size() && !batch.full(); i++) {
            DeletedTopic topic = all.get(i);
            boolean expired = topic.isRestored() ? isSettled(context, topic, wallMs) : wallMs >= topic.expiresMs();
            if (expired || (excess > 0 && !topic.isRestored())) {
                remove(context, context.image(), topic, wallMs, false).forEach(batch::add);
                excess -= topic.isRestored() ? 0 : topic.partitions().size();
                overLimit |= !expired;
            }
        }
        forgetOldestPurges(context.image().deletedTopics(), batch);
        return Decision.of(batch.records(), batch.full())
                .because(CauseCode.EXPIRED.because(
                        overLimit
                                ? DeletedTopicKeys.MAX_PARTITIONS.name() + " is exceeded"
                                : DeletedTopicKeys.RETENTION_MS.name() + " has passed"));
    }

    /** Whether every partition of a restored topic has committed its markers, and has only current replicas eligible. */
    private static boolean isSettled(CommandContext context, DeletedTopic restored, long wallMs) {
        return context.image()
                .topic(restored.id())
                .map(topic -> wallMs - restored.restoredMs() >= RESTORED_MS
                        && topic.partitions().stream()
                                .allMatch(partition -> partition.leader() != PartitionImage.NO_LEADER
                                        && partition.eligibleLeaderReplicas().isEmpty()))
                .orElse(true);
    }

    /**
     * The lowest leader epoch for a partition that gets this name. Epochs above those of the deleted topics that had
     * the name tell the topics apart where a request or a client's cache has no topic id, as in a transaction marker.
     */
    static int firstLeaderEpoch(List<DeletedTopic> formerlyNamed, int partition) {
        int epoch = 0;
        for (DeletedTopic topic : formerlyNamed) {
            if (partition < topic.partitions().size()) {
                epoch = Math.max(epoch, topic.partitions().get(partition).leaderEpoch() + 1);
            }
        }
        return epoch;
    }

    private static OptionalLong staticRetentionMs(CommandContext context) {
        return DeletedTopicKeys.retentionMsIn(context.settings().staticConfigs());
    }

    private static long maxPartitions(CommandContext context) {
        return DeletedTopicKeys.MAX_PARTITIONS.in(context.settings().staticConfigs());
    }
}
