package io.odradek.controller.state.topic;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.config.ReplicationKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.config.TopicTables;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The controller command that deletes topics by name or id, and purges deleted ones by {@link DeletedTopicAddress}.
 *
 * @param wallMs the time of the request, in epoch milliseconds
 */
public record DeleteTopics(List<Target> topics, long wallMs) {

    /** A topic to delete: either a name, or an id with a null name. */
    public record Target(@Nullable String name, UUID id) {}

    /** The outcome for one topic, with its name and id as far as they are known. */
    public record Result(@Nullable String name, UUID id, ApiError error) {}

    private static final ApiError DISABLED =
            new ApiError(ErrorCode.TOPIC_DELETION_DISABLED, "Topic deletion is disabled.");

    public Decision<List<Result>> decide(CommandContext context) {
        return decide(context, List.of());
    }

    /** @param earlier the results of the previous batches; retained topics can take several */
    private Decision<List<Result>> decide(CommandContext context, List<Result> earlier) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        List<Result> results = new ArrayList<>(earlier);
        boolean allowed = ReplicationKeys.DELETE_TOPIC.in(context.settings().staticConfigs());
        for (Target target : topics.subList(earlier.size(), topics.size())) {
            if (draftBatch.bytes() >= context.settings().batchBytes()) {
                return Decision.partial(draftBatch.records(), results, later -> decide(later, results));
            }
            results.add(
                    allowed ? delete(context, draftBatch, target) : new Result(target.name(), target.id(), DISABLED));
        }
        return Decision.of(draftBatch.records(), results);
    }

    private Result delete(CommandContext context, DraftBatch draftBatch, Target target) {
        @Nullable String name = target.name();
        if (name != null && !target.id().equals(Uuids.ZERO)) {
            return new Result(
                    name,
                    target.id(),
                    new ApiError(
                            ErrorCode.INVALID_REQUEST,
                            "Topic '" + name + "' is specified by both name and id; use only one."));
        }
        Optional<DeletedTopicAddress> address = DeletedTopicAddress.parse(name);
        if (address.isPresent()) {
            return new Result(name, address.get().id(), purge(context, draftBatch, address.get()));
        }
        Optional<TopicImage> topic = name != null
                ? draftBatch.image().topic(name)
                : draftBatch.image().topic(target.id());
        if (topic.isEmpty()) {
            ApiError error = name != null
                    ? new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + name + "' does not exist.")
                    : new ApiError(ErrorCode.UNKNOWN_TOPIC_ID, "No topic has id " + KafkaUuid.print(target.id()) + ".");
            return new Result(name, target.id(), error);
        }
        try {
            ReadOnlyTopics.requireWritable(
                    draftBatch.image(),
                    topic.get().name(),
                    "stop it first with kafka-cluster-mirrors.sh --stop --force");
            draftBatch.addAll(records(context, draftBatch.image(), topic.get(), wallMs, 0));
        } catch (ItemRejectedException rejection) {
            return new Result(topic.get().name(), topic.get().id(), rejection.error());
        }
        return new Result(topic.get().name(), topic.get().id(), ApiError.NONE);
    }

    /**
     * The records that delete one topic.
     *
     * @param retentionMsMin it can be restored for at least this long, whatever the cluster's setting is
     */
    public static List<MetadataRecord> records(
            CommandContext context, ClusterImage image, TopicImage topic, long wallMs, long retentionMsMin)
            throws ItemRejectedException {
        List<MetadataRecord> records =
                new ArrayList<>(DeletedTopicRetention.onDeletion(context, image, topic, wallMs, retentionMsMin));
        records.addAll(MirrorRecords.onDeletion(image.mirrors(), topic.id()));
        records.addAll(new TopicTables(image).onDeletion(topic));
        records.add(MetadataRecords.removeTopic(topic.id()));
        return records;
    }

    private ApiError purge(CommandContext context, DraftBatch draftBatch, DeletedTopicAddress address) {
        Optional<DeletedTopic> topic = draftBatch.image().deletedTopics().retained(address);
        if (topic.isEmpty()) {
            return RestoreTopic.notFound(address).error();
        }
        draftBatch.addAll(DeletedTopicRetention.remove(context, draftBatch.image(), topic.get(), wallMs, true));
        return ApiError.NONE;
    }
}
