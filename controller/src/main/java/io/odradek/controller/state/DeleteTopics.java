package io.odradek.controller.state;

import io.odradek.common.id.KafkaUuid;
import io.odradek.config.ReplicationKeys;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The controller command that deletes topics by name or id. */
public record DeleteTopics(List<Target> topics) {

    /** A topic to delete: either a name, or an id with a null name. */
    public record Target(@Nullable String name, UUID id) {}

    /** The outcome for one topic, with its name and id as far as they are known. */
    public record Result(@Nullable String name, UUID id, ApiError error) {}

    private static final ApiError DISABLED =
            new ApiError(ErrorCode.TOPIC_DELETION_DISABLED, "Topic deletion is disabled.");

    Decision<List<Result>> decide(CommandContext context) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        List<Result> results = new ArrayList<>();
        boolean allowed = ReplicationKeys.DELETE_TOPIC.in(context.settings().staticConfigs());
        for (Target target : topics) {
            results.add(allowed ? delete(draftBatch, target) : new Result(target.name(), target.id(), DISABLED));
        }
        return Decision.of(draftBatch.records(), results);
    }

    private static Result delete(DraftBatch draftBatch, Target target) {
        @Nullable String name = target.name();
        if (name != null && !target.id().equals(Uuids.ZERO)) {
            return new Result(
                    name,
                    target.id(),
                    new ApiError(
                            ErrorCode.INVALID_REQUEST,
                            "Topic '" + name + "' is specified by both name and id; use only one."));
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
        draftBatch.add(MetadataRecords.removeTopic(topic.get().id()));
        return new Result(topic.get().name(), topic.get().id(), ApiError.NONE);
    }
}
