package io.odradek.schemas.registry.rules;

import io.odradek.common.id.UnusedRange;
import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.model.Versions;
import io.odradek.schemas.registry.record.Guids;
import io.odradek.schemas.registry.record.RecordKey;
import io.odradek.schemas.registry.record.RecordWriter;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import io.odradek.schemas.registry.state.VersionTable;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** Decides {@code POST /subjects/S/versions}. */
final class Registration implements Operation<RegisteredSchema> {
    /** Records that arrived before a failover may use ids whose schemas did not, and must not be read with other schemas. */
    private static final int IDS_SKIPPED_BY_FAILOVER = 1_000;

    private static final int IDS_PER_EPOCH = 100_000;

    /** Far above the ids that a lost topic may have imported from another registry. */
    private static final int RANGES_START = 10_000_000;

    private final RegistryRules rules;
    private final SchemaLog log;
    private final RegistryState state;
    private final VersionTable versions;
    private final QualifiedSubject subject;
    private final SchemaRequest request;
    private final Submission submission;

    Registration(
            RegistryRules rules, QualifiedSubject subject, SchemaRequest request, boolean normalize, SchemaLog log) {
        this.log = log;
        this.rules = rules;
        this.state = rules.state();
        this.versions = state.versions();
        this.subject = subject;
        this.request = request;
        this.submission = new Submission(rules, subject, request.content(), normalize);
    }

    @Override
    public Decision<RegisteredSchema> decide(long nowMs) {
        rules.admission().checkSubject(subject);
        Submission.Prepared prepared = submission.prepare();
        boolean importing = rules.scopes().modeInEffect(subject) == Mode.IMPORT;
        int wantedVersion = importing && request.version() == 0 ? 0 : DataContracts.requestedVersion(request);
        Optional<RegisteredSchema> existing = findExisting(prepared, wantedVersion, importing);
        if (existing.isPresent()) {
            return Decision.unchanged(existing.get());
        }
        rules.scopes().checkWritable(subject);
        if (importing != (request.id() > 0)) {
            throw notPermitted(
                    importing
                            ? "Subject '" + subject + "' is in IMPORT mode, so the request must have an id"
                            : "Subject '" + subject + "' is not in IMPORT mode, so the request must not have an id");
        }
        return importing ? importVersion(prepared, wantedVersion, nowMs) : addVersion(prepared, wantedVersion, nowMs);
    }

    private Optional<RegisteredSchema> findExisting(
            Submission.Prepared prepared, int wantedVersion, boolean importing) {
        int version = wantedVersion != Versions.LATEST
                ? wantedVersion
                : versions.latest(subject, DeletedFilter.LIVE)
                        .map(latest -> latest.schema().version())
                        .orElse(0);
        Predicate<StoredVersion> eligible = stored -> stored.isLive()
                && (version == 0 || stored.schema().version() == version)
                && (request.id() <= 0 || stored.schema().id() == request.id());
        if (importing) {
            return submission.find(prepared, prepared.given(), eligible);
        }
        // With defaults or overrides, a version that lacks them is no match, so that changing them takes effect.
        return submission
                .find(prepared, prepared.completed(), eligible)
                .or(() -> DataContracts.hasDefaultsOrOverrides(prepared.config())
                                || prepared.given().equals(prepared.completed())
                        ? Optional.empty()
                        : submission.find(prepared, prepared.given(), eligible));
    }

    private Decision<RegisteredSchema> addVersion(Submission.Prepared prepared, int wantedVersion, long nowMs) {
        submission.checkNew(prepared);
        int version = nextVersion();
        if (wantedVersion > 0 && wantedVersion != version) {
            throw SchemaParser.invalid(
                    "the request is for version " + wantedVersion + ", but the subject's next version is " + version);
        }
        List<String> reasons =
                submission.incompatibilities(prepared, versions.newestFirst(subject, DeletedFilter.LIVE));
        if (!reasons.isEmpty()) {
            throw new RegistryException(
                    RegistryError.INCOMPATIBLE_SCHEMA,
                    "The schema is incompatible with an earlier version of subject '" + subject + "'. "
                            + String.join(" ", reasons));
        }
        SchemaContent content = prepared.completed();
        if (wantedVersion != 0 || content.property(DataContracts.VERSION_PROPERTY) != null) {
            content = content.withMetadata(DataContracts.withVersion(content, version));
        }
        SchemaContent stored = content;
        UUID hash = Guids.of(stored);
        var decision = new DecisionBuilder(state);
        RegisteredSchema schema = versions.byGuid().get(hash).stream()
                .map(StoredVersion::schema)
                .filter(other -> other.subject().context().equals(subject.context()))
                .filter(other -> other.content().equals(stored) && !versions.isAmbiguous(other.contextId()))
                .findFirst()
                .map(other ->
                        new RegisteredSchema(subject, version, other.id(), other.guid(), other.content(), false, nowMs))
                .orElseGet(
                        () -> new RegisteredSchema(subject, version, assignId(decision), hash, stored, false, nowMs));
        store(schema, decision);
        // As in Confluent's registry, the new version replaces a soft-deleted one with the same id.
        versions.byId().get(schema.contextId(), subject).stream()
                .filter(old -> !old.isLive()
                        && !versions.byReference().contains(old.schema().subjectVersion()))
                .findFirst()
                .ifPresent(
                        old -> decision.delete(new RecordKey.Schema(old.schema().subjectVersion())));
        return decision.build(schema);
    }

    private Decision<RegisteredSchema> importVersion(Submission.Prepared prepared, int wantedVersion, long nowMs) {
        int version = wantedVersion > 0 ? wantedVersion : nextVersion();
        SchemaContent content = submission.imported(prepared);
        DataContracts.checkSensitive(content.metadata(), content.metadata());
        UUID guid = Guids.of(content);
        ContextId id = new ContextId(subject.context(), request.id());
        Optional<StoredVersion> holder = versions.byId().get(id).stream().findFirst();
        if (holder.isPresent()) {
            if (versions.isAmbiguous(id) || !Submission.matches(prepared, content, holder.get())) {
                throw notPermitted("Id " + id.id() + " already belongs to another schema");
            }
            content = holder.get().content();
            guid = holder.get().schema().guid();
        }
        var address = new SubjectVersion(subject, version);
        StoredVersion occupant = versions.get(address);
        DecisionBuilder decision = new DecisionBuilder(state);
        if (occupant != null && occupant.schema().id() != id.id()) {
            if (versions.byReference().contains(address)
                    || content.references().stream()
                            .anyMatch(one -> one.target(subject).equals(address))) {
                throw notPermitted("Cannot replace " + address + ", because a schema refers to it");
            }
            decision.delete(new RecordKey.Schema(address));
        }
        RegisteredSchema schema = new RegisteredSchema(subject, version, id.id(), guid, content, false, nowMs);
        return store(schema, decision).build(schema);
    }

    private DecisionBuilder store(RegisteredSchema schema, DecisionBuilder decision) {
        LogRecord record = RecordWriter.schema(schema);
        rules.admission().checkVersion(subject, record);
        if (!subject.inDefaultContext() && !state.isDeclared(subject.context())) {
            decision.add(RecordWriter.context(subject.context()));
        }
        return decision.add(record);
    }

    private int nextVersion() {
        return successor(
                state.highestVersion(subject), "Subject '" + subject + "' has used the highest possible version");
    }

    /** The first id after a loss is stored with the log's epoch, so that the context skips ahead only once. */
    private int assignId(DecisionBuilder decision) {
        String context = subject.context();
        int epoch = log.idEpoch();
        int recordedEpoch = state.idEpoch(context);
        long highest = state.highestId(context);
        if (state.hasNoIdSince(context, log.failoverOffset())) {
            highest += IDS_SKIPPED_BY_FAILOVER;
        }
        if (epoch != recordedEpoch && epoch > 0) {
            highest = RANGES_START
                    + UnusedRange.start(Math.max(0, highest - RANGES_START), IDS_PER_EPOCH, recordedEpoch, epoch);
        }
        int id = successor(
                Math.clamp(highest, 0, Integer.MAX_VALUE),
                "Context '" + context + "' has used the highest possible id");
        if (epoch != recordedEpoch) {
            decision.add(RecordWriter.highestId(context, id, epoch));
        }
        return id;
    }

    private static int successor(int number, String exhausted) {
        if (number == Integer.MAX_VALUE) {
            throw notPermitted(exhausted);
        }
        return number + 1;
    }

    private static RegistryException notPermitted(String message) {
        return new RegistryException(RegistryError.OPERATION_NOT_PERMITTED, message);
    }
}
