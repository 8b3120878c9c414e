package io.odradek.schemas.registry.rules;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.record.RecordKey;
import io.odradek.schemas.registry.record.RecordWriter;
import io.odradek.schemas.registry.state.RegistryState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the records of one decision, and adds those that keep deleted ids from being assigned again. */
final class DecisionBuilder {
    /** A batch takes no more optional tombstones above this size. */
    private static final int FULL_BYTES = 256 << 10;

    private final RegistryState state;
    private final List<LogRecord> records = new ArrayList<>();
    private final Set<String> contextsWithDeletions = new HashSet<>();
    private long sizeBytes;
    private boolean partial;

    DecisionBuilder(RegistryState state) {
        this.state = state;
    }

    DecisionBuilder add(LogRecord record) {
        records.add(record);
        sizeBytes += record.sizeBytes();
        return this;
    }

    DecisionBuilder delete(RecordKey key) {
        if (key instanceof RecordKey.Schema(SubjectVersion version)) {
            contextsWithDeletions.add(version.subject().context());
        }
        state.tombstones(key).forEach(this::add);
        return this;
    }

    boolean deleteVersions(List<SubjectVersion> versions) {
        return deleteAll(versions.stream().map(RecordKey.Schema::new).toList());
    }

    /** Deletes as many as fit, and returns whether that was all. If not, the decision is partial. */
    boolean deleteAll(List<? extends RecordKey> keys) {
        for (RecordKey key : keys) {
            if (sizeBytes > FULL_BYTES) {
                partial = true;
                return false;
            }
            delete(key);
        }
        return true;
    }

    <T> Decision<T> build(T result) {
        if (records.isEmpty()) {
            return Decision.unchanged(result);
        }
        List<LogRecord> batch = new ArrayList<>();
        for (String context : state.contextsWithIds()) {
            if (!state.isHighestIdRecorded(context) && mayLoseHighestId(context)) {
                batch.add(RecordWriter.highestId(context, state.highestId(context), state.idEpoch(context)));
            }
        }
        batch.addAll(records);
        return new Decision<>(List.copyOf(batch), result, partial);
    }

    /** The second case arises when another registry has deleted the schema, or its record is unreadable. */
    private boolean mayLoseHighestId(String context) {
        return contextsWithDeletions.contains(context)
                || !state.versions().byId().contains(new ContextId(context, state.highestId(context)));
    }
}
