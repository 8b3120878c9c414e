package io.odradek.controller.state.topic;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.ConfigRules;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.plugin.PolicyPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restores a deleted topic under its old id, for a CreateTopics request with {@link UndeleteProtocol#RESTORE_FROM}.
 *
 * <p>Its partitions start without a leader, and with the complete replicas as their ELR. The metadata cannot know
 * whether a broker still has its replica, so {@code LogComparison} elects the leaders from the brokers' reports.
 */
public final class RestoreTopic {
    private static final int PARTITIONS_SHOWN = 10;

    private final CommandContext context;
    private final CreateTopics.NewTopic request;
    private final DeletedTopic deleted;
    private final ClusterImage image;

    /** @param image includes the earlier items of the request */
    RestoreTopic(CommandContext context, ClusterImage image, CreateTopics.NewTopic request)
            throws ItemRejectedException {
        this.context = context;
        this.request = request;
        this.image = image;
        DeletedTopicAddress address = DeletedTopicAddress.parse(
                        request.configs().get(UndeleteProtocol.RESTORE_FROM))
                .orElseThrow(() ->
                        ConfigRules.invalid(UndeleteProtocol.RESTORE_FROM + " must have the form deleted:NAME:ID."));
        this.deleted = image.deletedTopics().retained(address).orElseThrow(() -> notFound(address));
    }

    static boolean isRequested(CreateTopics.NewTopic request) {
        return request.configs().containsKey(UndeleteProtocol.RESTORE_FROM);
    }

    static ItemRejectedException notFound(DeletedTopicAddress address) {
        return new ItemRejectedException(
                ErrorCode.UNKNOWN_TOPIC_ID,
                "No deleted topic '%s' has id %s: it was purged or restored."
                        .formatted(address.name(), KafkaUuid.print(address.id())));
    }

    /** Whether the partition was restored and has had no leader since. */
    public static boolean awaitsFirstLeader(ClusterImage image, UUID topicId, PartitionImage partition) {
        return partition.leader() == PartitionImage.NO_LEADER
                && partition.lastKnownElr().isEmpty()
                && image.deletedTopics().byId().containsKey(topicId);
    }

    DeletedTopic deleted() {
        return deleted;
    }

    /** Validates the request, whose name must be free, and returns the records that restore the topic. */
    List<MetadataRecord> records(PartitionLimit limit, PolicyVerdicts policies, long wallMs)
            throws ItemRejectedException {
        validateRequest();
        validateReaders();
        validateData();
        Map<String, String> configs = configs();
        List<MetadataRecord> records =
                new ArrayList<>(ConfigRules.validateTopic(context, image, request.name(), configs));
        RackAssignments.checkNew(
                context,
                request.name(),
                context.configs().replicationRules(request.name()).overriddenBy(configs),
                deleted.partitions().stream().map(Reassignments::target).toList(),
                ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        ConfigResource resource = ConfigResource.topic(request.name());
        if (!configs.isEmpty()) {
            policies.check(resource, configs);
        }
        // As for a new topic with automatic placement, which is the form that policies handle best.
        int replicationFactor =
                Reassignments.target(deleted.partitions().getFirst()).size();
        policies.check(new PolicyPlugin.NewTopic(
                request.name(), deleted.partitions().size(), (short) replicationFactor, null, Map.copyOf(configs)));
        limit.reserve(
                deleted.partitions().stream().map(PartitionImage::replicas).toList());

        records.add(DeletedTopicRecords.restored(deleted.id(), wallMs));
        records.add(MetadataRecords.topic(request.name(), deleted.id()));
        List<DeletedTopic> namesakes = image.deletedTopics().formerlyNamed(request.name());
        deleted.partitions().forEach(old -> records.add(ImageRecords.partition(deleted.id(), restore(old, namesakes))));
        configs.forEach((key, value) -> records.add(MetadataRecords.config(resource, key, value)));
        return records;
    }

    private void validateRequest() throws ItemRejectedException {
        if (request.partitions() != -1
                || request.replicationFactor() != -1
                || !request.assignments().isEmpty()) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REQUEST,
                    "A restored topic keeps its partitions and replicas; the request must not specify them.");
        }
        if (!request.name().equals(deleted.name()) && request.name().startsWith("__")) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_TOPIC_EXCEPTION, "Names that begin with __ are reserved for internal topics.");
        }
    }

    private void validateReaders() throws ItemRejectedException {
        var readers = new TopicReaders(image, context);
        refuse(readers.newReader(deleted.name(), request.name()), "may not read '%s'");
        refuse(
                readers.newReaderSince(deleted.readers(), deleted.name(), request.name()),
                deleted.readers() == null
                        ? "is not known to have read '%s'"
                        : "could not read '%s' when it was deleted");
    }

    private void refuse(Optional<String> newReader, String why) throws ItemRejectedException {
        if (newReader.isPresent()) {
            throw new ItemRejectedException(
                    ErrorCode.POLICY_VIOLATION,
                    "The ACLs let %s read topic '%s', but that principal %s. Choose a name that its ACLs do not match, or remove them until the topic is restored."
                            .formatted(newReader.get(), request.name(), why.formatted(deleted.name())));
        }
    }

    private void validateData() throws ItemRejectedException {
        List<Integer> lost = deleted.partitions().stream()
                .filter(partition -> deleted.mayHaveLostRecords(partition, image.tiering()))
                .map(PartitionImage::partition)
                .toList();
        if (lost.isEmpty() || Boolean.parseBoolean(request.configs().get(UndeleteProtocol.ACCEPT_DATA_LOSS))) {
            return;
        }
        String which = lost.size() == deleted.partitions().size()
                ? "any partition"
                : "%d of the %d partitions (%s)"
                        .formatted(lost.size(), deleted.partitions().size(), abbreviate(lost));
        throw new ItemRejectedException(
                ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                ("No complete replica is left of %s of deleted topic '%s': they were purged for disk space, or their"
                                + " disks are offline or were replaced.%s --accept-data-loss restores what is left.")
                        .formatted(which, deleted.name(), describeRemoteLogs(lost)));
    }

    /** A sentence with a leading space; empty if the bucket has nothing of these partitions. */
    private String describeRemoteLogs(List<Integer> partitions) {
        List<String> ranges = new ArrayList<>();
        for (int partition : partitions) {
            @Nullable RemoteLogHead head = image.tiering().head(deleted.id(), partition);
            if (head != null && head.hasRecords()) {
                ranges.add("%d to %d of partition %d".formatted(head.startOffset(), head.endOffset() - 1, partition));
            }
        }
        return ranges.isEmpty()
                ? ""
                : " The bucket has offsets %s; later records may not have been uploaded.".formatted(abbreviate(ranges));
    }

    private static String abbreviate(List<?> partitions) {
        String shown =
                partitions.stream().limit(PARTITIONS_SHOWN).map(String::valueOf).collect(Collectors.joining(", "));
        return partitions.size() > PARTITIONS_SHOWN ? shown + ", ..." : shown;
    }

    private Map<String, String> configs() throws ItemRejectedException {
        Map<String, String> configs = new TreeMap<>(deleted.configs());
        for (Map.Entry<String, @Nullable String> config : request.configs().entrySet()) {
            String key = config.getKey();
            if (!key.equals(UndeleteProtocol.RESTORE_FROM) && !key.equals(UndeleteProtocol.ACCEPT_DATA_LOSS)) {
                configs.put(key, ConfigRules.normalize(ConfigRules.topicKey(key), config.getValue()));
            }
        }

        return configs;
    }

    /** Keeps the replicas, their directories and any reassignment. No last known leader marks it as never led since. */
    private PartitionImage restore(PartitionImage old, List<DeletedTopic> namesakes) {
        boolean complete = !deleted.completeReplicas(old).isEmpty();
        return new PartitionImage(
                old.partition(),
                old.replicas(),
                List.of(),
                complete ? deleted.eligibleReplicas(old) : remaining(old),
                List.of(),
                old.addingReplicas(),
                old.removingReplicas(),
                PartitionImage.NO_LEADER,
                Math.max(old.leaderEpoch() + 1, DeletedTopicRetention.firstLeaderEpoch(namesakes, old.partition())),
                old.partitionEpoch() + 1,
                old.recovering(),
                old.replicas().stream()
                        .map(broker -> directory(old, broker, complete))
                        .toList(),
                old.uncleanLeaderEpoch(),
                old.unverifiedLeaderEpoch(),
                List.of(),
                old.deletedPrefixes(),
                old.firstOffset(),
                old.unusedOffset());
    }

    /** An older copy can lead only if no complete replica is left. Otherwise the replica waits for its original disk. */
    private UUID directory(PartitionImage partition, int broker, boolean anyComplete) {
        DeletedTopic.RetainedReplicas replicas = deleted.replicasOf(broker);
        return replicas.isLost() || (replicas.stale() && !anyComplete)
                ? partition.directory(broker)
                : deleted.directory(partition, broker);
    }

    private List<Integer> remaining(PartitionImage partition) {
        List<Integer> present = partition.replicas().stream()
                .filter(broker -> deleted.isPresent(partition, broker))
                .toList();
        return present.isEmpty() ? partition.replicas() : present;
    }
}
