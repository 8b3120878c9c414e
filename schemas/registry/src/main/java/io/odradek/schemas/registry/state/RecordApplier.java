package io.odradek.schemas.registry.state;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.format.MessageText;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.JsonFields;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.record.RecordKey;
import io.odradek.schemas.registry.record.RecordReader;
import io.odradek.schemas.registry.record.RecordWriter;
import io.odradek.schemas.registry.record.SalvagedId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Confined to one thread. Applies the records of {@code _schemas} to the state. No record can make it fail. */
public final class RecordApplier {
    private static final Logger LOG = LoggerFactory.getLogger(RecordApplier.class);
    private static final int WARNINGS_MAX = 100;
    private static final int REASON_CHARS_MAX = 200;

    private final RegistryState state;
    private final VersionTable versions;
    private long lastRedpandaSequence = -1;
    private int warnings;

    public RecordApplier(RegistryState state) {
        this.state = state;
        this.versions = state.versions();
    }

    /** Offsets must ascend. An unreadable record is skipped and reported. */
    public void apply(long offset, LogRecord record) {
        advanceTo(offset);
        RecordKey key = null;
        try {
            JsonFields keyFields = RecordReader.parse(record.key(), "the key");
            key = RecordReader.key(keyFields);
            rememberSpelling(key, record);
            byte[] value = record.value();
            if (value == null) {
                remove(key);
            } else if (!(key instanceof RecordKey.Ignored) && !lostRedpandaRace(keyFields, offset)) {
                put(key, RecordReader.parse(value, "the value"), offset, HeapEstimate.of(record));
            }
        } catch (RuntimeException e) {
            skip(offset, key, record, String.valueOf(e.getMessage()));
        }
        state.nextOffset = offset + 1;
    }

    /** Moves past offsets that have no record. */
    public void advanceTo(long offset) {
        state.nextOffset = Math.max(state.nextOffset(), offset);
    }

    private void put(RecordKey key, JsonFields value, long offset, int sizeBytes) {
        switch (key) {
            case RecordKey.Schema(SubjectVersion version) ->
                putSchema(RecordReader.schema(version, value), offset, sizeBytes);
            case RecordKey.Config(QualifiedSubject scope) ->
                state.configs().put(scope, ModelJson.readConfig(value.object()), sizeBytes);
            case RecordKey.ScopeMode(QualifiedSubject scope) ->
                state.modes().put(scope, Mode.parse(value.text("mode")), sizeBytes);
            case RecordKey.DeleteSubject(QualifiedSubject subject) ->
                softDelete(subject, RecordReader.deletedUpTo(value));
            case RecordKey.ClearSubject(QualifiedSubject scope) -> clear(scope);
            case RecordKey.Context(String context) -> added(state.declaredContexts.add(context), context);
            case RecordKey.HighestId(String context) -> {
                int id = RecordReader.highestId(value);
                raiseHighestId(context, id);
                var recorded = new RegistryState.RecordedId(id, RecordReader.idEpoch(value));
                added(state.recordedHighestIds.put(context, recorded) == null, context);
            }
            case RecordKey.Unknown(String type) ->
                throw new RegistryException(RegistryError.STORE_ERROR, "Unknown key type '" + type + "'");
            case RecordKey.Ignored _ -> {}
        }
    }

    private void remove(RecordKey key) {
        switch (key) {
            case RecordKey.Schema(SubjectVersion version) -> {
                versions.remove(version);
                onOverwritten(version);
            }
            case RecordKey.Config(QualifiedSubject scope) -> state.configs().remove(scope);
            case RecordKey.ScopeMode(QualifiedSubject scope) -> state.modes().remove(scope);
            case RecordKey.Context(String context) -> removed(state.declaredContexts.remove(context), context);
            case RecordKey.HighestId(String context) -> forgetHighestId(context);
            case RecordKey.DeleteSubject _, RecordKey.ClearSubject _, RecordKey.Ignored _, RecordKey.Unknown _ -> {}
        }
    }

    private void putSchema(RegisteredSchema schema, long offset, int sizeBytes) {
        boolean wasAmbiguous = versions.isAmbiguous(schema.contextId());
        raiseHighestId(schema.subject().context(), schema.id());
        versions.put(schema, offset, sizeBytes);
        onOverwritten(schema.subjectVersion());
        if (!wasAmbiguous && versions.isAmbiguous(schema.contextId()) && mayWarn()) {
            LOG.warn(
                    "Schema id {} stands for two schemas in _schemas; the second is {} at offset {}",
                    schema.id(),
                    MessageText.oneLine(schema.subjectVersion().toString(), REASON_CHARS_MAX),
                    offset);
        }
    }

    private void onOverwritten(SubjectVersion version) {
        removed(state.unreadableVersions.remove(version), version);
        removed(state.clearedVersions.remove(version), version);
    }

    private void forgetHighestId(String context) {
        removed(state.recordedHighestIds.remove(context) != null, context);
    }

    private void added(boolean changed, Object name) {
        if (changed) {
            state.nameBytes.addAndGet(HeapEstimate.ofName(name.toString().length()));
        }
    }

    private void removed(boolean changed, Object name) {
        if (changed) {
            state.nameBytes.addAndGet(-HeapEstimate.ofName(name.toString().length()));
        }
    }

    private void softDelete(QualifiedSubject subject, int upToVersion) {
        for (StoredVersion version :
                versions.newestFirst(subject, DeletedFilter.LIVE).toList()) {
            if (version.schema().version() <= upToVersion) {
                versions.put(version.schema().asDeleted(), version.offset(), version.sizeBytes());
            }
        }
    }

    private void clear(QualifiedSubject scope) {
        List<SubjectVersion> cleared = versions.subjectsInScope(scope)
                .flatMap(subject -> versions.newestFirst(subject, DeletedFilter.DELETED_ONLY))
                .map(version -> version.schema().subjectVersion())
                .toList();
        cleared.forEach(versions::remove);
        cleared.forEach(version -> added(state.clearedVersions.add(version), version));
    }

    private void rememberSpelling(RecordKey key, LogRecord record) {
        boolean deletable = key instanceof RecordKey.Schema
                || key instanceof RecordKey.Config
                || key instanceof RecordKey.ScopeMode
                || key instanceof RecordKey.Context;
        LogRecord tombstone = new LogRecord(record.key(), null);
        if (!deletable || tombstone.equals(RecordWriter.tombstone(key))) {
            return;
        }
        List<LogRecord> spellings = new ArrayList<>(state.foreignTombstones.getOrDefault(key, List.of()));
        long bytes = HeapEstimate.ofName(record.key().length);
        if (spellings.remove(tombstone)) {
            state.nameBytes.addAndGet(-bytes);
        }
        if (record.value() != null) {
            state.nameBytes.addAndGet(bytes);
            spellings.add(tombstone);
        }
        if (spellings.isEmpty()) {
            state.foreignTombstones.remove(key);
        } else {
            state.foreignTombstones.put(key, List.copyOf(spellings));
        }
    }

    /**
     * A Redpanda node puts the offset that it expects into the key as {@code seq}, and a record that lands elsewhere is
     * void. Mirroring shifts all offsets, so a record counts as void only if an earlier one has also used its number.
     */
    private boolean lostRedpandaRace(JsonFields key, long offset) {
        long sequence = key.object().path("seq").asLong(-1);
        if (sequence < 0) {
            return false;
        }
        if (sequence != offset && sequence <= lastRedpandaSequence) {
            return true;
        }
        lastRedpandaSequence = sequence;
        return false;
    }

    private void skip(long offset, @Nullable RecordKey key, LogRecord record, String reason) {
        state.skippedRecords.incrementAndGet();
        if (mayWarn()) {
            LOG.warn(
                    "Skipped the record at offset {} of _schemas: {}",
                    offset,
                    MessageText.oneLine(reason, REASON_CHARS_MAX));
        }
        if (record.value() == null) {
            return;
        }
        if (key instanceof RecordKey.Schema(SubjectVersion version)) {
            added(state.unreadableVersions.add(version), version);
            reserveId(List.of(version.subject().context()), SalvagedId.from(record));
        } else if (key instanceof RecordKey.HighestId(String context)) {
            forgetHighestId(context);
        } else if (key == null || key instanceof RecordKey.Unknown) {
            SalvagedId salvaged = SalvagedId.from(record);
            if (key == null || salvaged.id() > 0) {
                reserveId(possibleContexts(salvaged), salvaged);
            }
        }
    }

    private Collection<String> possibleContexts(SalvagedId salvaged) {
        if (salvaged.context() != null) {
            return List.of(salvaged.context());
        }
        Set<String> contexts = new HashSet<>(state.highestIds.keySet());
        contexts.addAll(state.declaredContexts);
        contexts.add(QualifiedSubject.DEFAULT_CONTEXT);
        return Collections.unmodifiableCollection(contexts);
    }

    /** If the record's id is illegible, the one that a registry would have assigned at this point is reserved. */
    private void reserveId(Collection<String> contexts, SalvagedId salvaged) {
        for (String context : contexts) {
            int next = Math.clamp(state.highestId(context) + 1L, 1, Integer.MAX_VALUE);
            raiseHighestId(context, salvaged.complete() ? salvaged.id() : Math.max(salvaged.id(), next));
        }
    }

    private void raiseHighestId(String context, int id) {
        added(!state.highestIds.containsKey(context), context);
        state.highestIds.merge(
                context,
                new RegistryState.HighestId(id, state.nextOffset),
                (old, next) -> next.id() > old.id() ? next : old);
    }

    private boolean mayWarn() {
        if (warnings > WARNINGS_MAX) {
            return false;
        }
        if (++warnings > WARNINGS_MAX) {
            LOG.warn(
                    "Further problems with the records of _schemas are only counted, because {} were logged",
                    WARNINGS_MAX);
            return false;
        }
        return true;
    }
}
