package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a streams group that members report and that is not persisted: task offsets, shutdown requests and the
 * topology description. A new coordinator starts without it.
 */
final class TransientGroupState {
    private final Map<String, TaskRestoreProgress> progress = new HashMap<>();
    private @Nullable String shutdownRequestedBy;
    private @Nullable StreamsGroupTopologyDescriptionUpdateRequest description;
    private boolean descriptionRejected;

    TaskRestoreProgress progressOf(String memberId) {
        return progress.computeIfAbsent(memberId, _ -> new TaskRestoreProgress());
    }

    /** A shutdown request stays in effect until the last member has left. */
    void removeMember(String memberId, boolean last) {
        progress.remove(memberId);
        if (last) {
            shutdownRequestedBy = null;
        }
    }

    void requestShutdown(String memberId) {
        if (shutdownRequestedBy == null) {
            shutdownRequestedBy = memberId;
        }
    }

    Optional<String> shutdownRequestedBy() {
        return Optional.ofNullable(shutdownRequestedBy);
    }

    Optional<StreamsGroupTopologyDescriptionUpdateRequest> description() {
        return Optional.ofNullable(description);
    }

    boolean lacksDescription() {
        return description == null && !descriptionRejected;
    }

    void setDescription(StreamsGroupTopologyDescriptionUpdateRequest sent) {
        description = sent;
    }

    void rejectDescription() {
        descriptionRejected = true;
    }

    void clearDescription() {
        description = null;
        descriptionRejected = false;
    }
}
