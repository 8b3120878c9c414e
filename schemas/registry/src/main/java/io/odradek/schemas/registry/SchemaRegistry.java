package io.odradek.schemas.registry;

import io.odradek.common.runtime.ExecutorShard;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.format.InlineTags;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.model.ConfigUpdate;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryConfig;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.RegistryStats;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.model.TagChanges;
import io.odradek.schemas.registry.model.Versions;
import io.odradek.schemas.registry.rules.Decision;
import io.odradek.schemas.registry.rules.IdQueries;
import io.odradek.schemas.registry.rules.Operation;
import io.odradek.schemas.registry.rules.RegistryRules;
import io.odradek.schemas.registry.rules.SubjectQueries;
import io.odradek.schemas.registry.rules.Tagging;
import io.odradek.schemas.registry.runtime.ParsingBudget;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import io.odradek.schemas.registry.store.SchemaStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schema registry on one node, with one method for each operation of the REST API. Thread-safe.
 *
 * <p>Methods block for up to {@link RegistrySettings#timeoutMs}, parse schemas on the caller's thread, and throw {@link
 * RegistryException}. Each sees every change that any node acknowledged before the call; {@link #schemaById} states the
 * one exception. Only {@link #index}, {@link #stats} and {@link #problem} never wait.
 *
 * <p>Subjects may name a context ({@link QualifiedSubject}). Versions may be {@link Versions#LATEST}. Lists are complete
 * and sorted, so that the caller can filter them by ACLs before it applies {@code offset} and {@code limit}. Only the
 * queries by id follow an alias; for the others the caller uses {@link #resolveAlias} first, and authorizes the result. It
 * also authorizes reading the subjects that a request's references name, which are never aliases.
 */
public final class SchemaRegistry implements AutoCloseable {
    private final RegistrySettings settings;
    private final RegistryState state = new RegistryState();
    private final ExecutorShard thread = new ExecutorShard("schema-registry-store");
    private final RegistryRules rules;
    private final SubjectQueries subjects;
    private final IdQueries ids;
    private final SchemaStore store;
    private final SchemaIndex index;
    private final ParsingBudget budget;

    private SchemaRegistry(SchemaLog log, Function<SchemaType, SchemaFormat> formats, RegistrySettings settings) {
        this.settings = settings;
        this.rules = new RegistryRules(state, formats, settings, log);
        this.subjects = rules.subjects();
        this.ids = new IdQueries(state);
        this.store = new SchemaStore(
                log, state, thread, settings.timeoutMs(), settings.limits().loadBytesMax());
        this.budget = new ParsingBudget(settings.parsedCacheCharsMax(), settings.timeoutMs());
        this.index = new SchemaIndex(state, rules, store, budget);
    }

    /** Starts a thread that follows the log, and returns without waiting for it. */
    public static SchemaRegistry start(
            SchemaLog log, Function<SchemaType, SchemaFormat> formats, RegistrySettings settings) {
        SchemaRegistry registry = new SchemaRegistry(log, formats, settings);
        registry.store.start();
        return registry;
    }

    /** The subject that the {@code alias} in this subject's config names, or else the subject itself. */
    public String resolveAlias(String subject) {
        return read(() -> followAlias(subject).toString());
    }

    /** The subjects that name an alias, by the subject that it leads to. The prefix is as for {@link #subjects}. */
    public Map<QualifiedSubject, List<QualifiedSubject>> aliases(@Nullable String prefix) {
        return read(() -> state.configs().all().keySet().stream()
                .filter(subject -> subject.hasPrefix(prefix)
                        && !rules.scopes().resolveAlias(subject).equals(subject))
                .collect(Collectors.groupingBy(rules.scopes()::resolveAlias)));
    }

    /** The subjects of other contexts with the name of one in the default context. It does not wait for the log. */
    public List<QualifiedSubject> namesakes(String subject) {
        return subjects.namesakes(QualifiedSubject.parse(subject), state.contextsWithIds());
    }

    /** {@code GET /subjects}. A null prefix is {@code :*:}, all contexts; an empty one is the default context. */
    public List<String> subjects(@Nullable String prefix, DeletedFilter filter) {
        return read(() -> subjects.subjects(prefix, filter));
    }

    /** {@code GET /subjects/S/versions}. */
    public List<Integer> versions(String subject, DeletedFilter filter) {
        return read(() -> subjects.versions(QualifiedSubject.parse(subject), filter));
    }

    /** {@code GET /subjects/S/versions/V}. */
    public RegisteredSchema version(String subject, int version, boolean deleted) {
        return read(() -> subjects.version(QualifiedSubject.parse(subject), version, deleted));
    }

    /** Like {@link #version} with {@code deleted}, but empty instead of an error. */
    public Optional<RegisteredSchema> findVersion(String subject, int version) {
        return read(() -> Optional.ofNullable(
                        state.versions().get(new SubjectVersion(QualifiedSubject.parse(subject), version)))
                .map(StoredVersion::schema));
    }

    /** {@code GET /subjects/S/versions/V/referencedby}: the live versions that refer to it. The response has their ids. */
    public List<RegisteredSchema> referencedBy(String subject, int version) {
        return referencedBy(subject, version, DeletedFilter.LIVE);
    }

    public List<RegisteredSchema> referencedBy(String subject, int version, DeletedFilter referrers) {
        return read(() -> subjects.referencedBy(QualifiedSubject.parse(subject), version, referrers));
    }

    /** {@code GET /subjects/S/metadata}: the latest version whose metadata has all these properties. */
    public RegisteredSchema latestWithMetadata(String subject, Map<String, String> properties, boolean deleted) {
        return read(() -> subjects.latestWithMetadata(QualifiedSubject.parse(subject), properties, deleted));
    }

    /** {@code GET /schemas}. The prefix is as for {@link #subjects}. */
    public List<RegisteredSchema> schemas(@Nullable String prefix, boolean deleted, boolean latestOnly) {
        return read(() -> subjects.schemas(prefix, deleted, latestOnly));
    }

    /** {@code GET /schemas/types}. */
    public List<String> schemaTypes() {
        return Stream.of(SchemaType.values()).map(SchemaType::name).sorted().toList();
    }

    /** {@code GET /contexts}: names that start with a dot. */
    public List<String> contexts() {
        return read(state::contexts);
    }

    /**
     * {@code GET /schemas/ids/N}. An id that this node knows as live is returned without waiting for the log, so consumers
     * keep working while {@code _schemas} has no leader; a node that lags may return one that has just been deleted.
     *
     * @param subject selects the context. If it names none and the default context does not have the id under that
     *     subject, another context that does is used.
     * @param readable whether the caller may read a subject. The result is a version of such a subject; if there is none,
     *     the error is that of an unknown id.
     */
    public RegisteredSchema schemaById(int id, @Nullable String subject, Predicate<String> readable) {
        if (!store.isLoaded() || !ids.isLive(id, followAlias(subject))) {
            await(store.catchUp());
        }
        return ids.byId(id, followAlias(subject), readable);
    }

    /** {@code GET /schemas/ids/N/versions} and {@code /subjects}: the versions that have the id. */
    public List<RegisteredSchema> versionsById(int id, @Nullable String subject, boolean deleted) {
        return read(() -> ids.versionsById(id, followAlias(subject), deleted));
    }

    /** The {@code maxId} of {@code fetchMaxId=true}: the highest id of the subject's context. */
    public int maxId(@Nullable String subject) {
        return read(() -> state.highestId(followAlias(subject).context()));
    }

    /** {@code GET /schemas/guids/G}; see {@link #schemaById}. */
    public RegisteredSchema schemaByGuid(String guid, Predicate<String> readable) {
        UUID parsed = IdQueries.parseGuid(guid);
        if (!store.isLoaded() || !ids.isLive(parsed)) {
            await(store.catchUp());
        }
        return ids.byGuid(parsed, readable);
    }

    /** {@code GET /schemas/guids/G/ids}: the GUID's ids in the subjects that the caller may read. */
    public List<ContextId> idsByGuid(String guid, Predicate<String> readable) {
        UUID parsed = IdQueries.parseGuid(guid);
        return read(() -> ids.idsByGuid(parsed, readable));
    }

    /** A schema's text for the {@code format} parameter: the stored text if the format is null, empty or unknown. */
    public String text(RegisteredSchema schema, @Nullable String format) {
        if (format == null || format.isBlank()) {
            return schema.content().text();
        }
        return compute(
                rules.parsedChars(schema.subject(), schema.content()),
                () -> rules.parser()
                        .stored(schema)
                        .formattedText(format.strip().toLowerCase(Locale.ROOT))
                        .orElse(schema.content().text()));
    }

    /** For {@code findTags}. */
    public InlineTags tags(RegisteredSchema schema) {
        return compute(
                rules.parsedChars(schema.subject(), schema.content()),
                () -> Tagging.of(rules.parser().stored(schema)));
    }

    /** The request as it would be with those tags in its text. */
    public SchemaRequest withTags(String subject, SchemaRequest request, TagChanges changes) {
        return changes.isEmpty()
                ? request
                : readParsing(subject, Versions.LATEST, request, name -> Tagging.apply(rules, name, request, changes));
    }

    /** Parses a text that has no subject or references, within this node's limits. It does not wait for the log. */
    public ParsedSchema parse(SchemaType type, String text) {
        return compute(text.length(), () -> rules.parse(SchemaContent.of(type.name(), text)));
    }

    /** {@code POST /subjects/S}. */
    public RegisteredSchema lookUp(String subject, SchemaRequest request, boolean normalize, boolean deleted) {
        return readParsing(subject, Versions.LATEST, request, name -> rules.lookUp(name, request, normalize, deleted));
    }

    /** {@code POST /subjects/S/versions}: the new version, or the existing one that has this schema. */
    public RegisteredSchema register(String subject, SchemaRequest request, boolean normalize) {
        QualifiedSubject name = QualifiedSubject.parse(subject);
        Operation<RegisteredSchema> operation = rules.register(name, request, normalize);
        // The operation holds the parsed schema until it is stored.
        return budget.withMemory(
                parsedChars(name, Versions.LATEST, request),
                () -> commit(operation, budget.withProcessor(() -> operation.decide(thread.wallClockMs()))));
    }

    /** {@code POST /compatibility/subjects/S/versions}: the incompatibilities under the subject's level; empty if there are none. */
    public List<String> checkCompatibility(String subject, SchemaRequest request, boolean normalize) {
        return readParsing(
                subject, Versions.LATEST, request, name -> rules.checkCompatibility(name, request, normalize));
    }

    /** {@code POST /compatibility/subjects/S/versions/V}: the incompatibilities with that version; empty if compatible. */
    public List<String> checkCompatibility(String subject, int version, SchemaRequest request, boolean normalize) {
        return readParsing(
                subject, version, request, name -> rules.checkCompatibility(name, version, request, normalize));
    }

    /**
     * The subjects that a request's schema refers to, directly or not. It does not wait for the log.
     *
     * @param withStored whether to add those that the subject's live versions refer to
     */
    public List<String> referencedSubjects(String subject, SchemaRequest request, boolean withStored) {
        return subjects.referencedSubjects(QualifiedSubject.parse(subject), request.content(), withStored);
    }

    /** {@code DELETE /subjects/S/versions/V}: the deleted version's number. */
    public int deleteVersion(String subject, int version, boolean permanent) {
        return write(rules.deletions().deleteVersion(QualifiedSubject.parse(subject), version, permanent));
    }

    /** {@code DELETE /subjects/S}: the deleted versions' numbers. */
    public List<Integer> deleteSubject(String subject, boolean permanent) {
        return write(rules.deletions().deleteSubject(QualifiedSubject.parse(subject), permanent));
    }

    /** {@code DELETE /contexts/C}. The context must have no versions. Its ids stay used. */
    public void deleteContext(String context) {
        write(rules.deletions().deleteContext(context));
    }

    /** {@code GET /config} (a null subject) and {@code GET /config/S}. The result always has a compatibility level. */
    public RegistryConfig config(@Nullable String subject, boolean defaultToGlobal) {
        return read(() -> rules.scopes().config(QualifiedSubject.parse(subject), defaultToGlobal));
    }

    /** {@code PUT /config} and {@code PUT /config/S}. */
    public void updateConfig(@Nullable String subject, ConfigUpdate update) {
        var _ = mergeConfig(subject, update);
    }

    /** Like {@link #updateConfig}, and returns the scope's own config afterwards. */
    public RegistryConfig mergeConfig(@Nullable String subject, ConfigUpdate update) {
        return write(rules.scopeChanges().updateConfig(QualifiedSubject.parse(subject), update));
    }

    /** {@code DELETE /config} and {@code DELETE /config/S}: the config before. */
    public RegistryConfig deleteConfig(@Nullable String subject) {
        return write(rules.scopeChanges().deleteConfig(QualifiedSubject.parse(subject)));
    }

    /** {@code GET /mode} (a null subject) and {@code GET /mode/S}. */
    public Mode mode(@Nullable String subject, boolean defaultToGlobal) {
        return read(() -> rules.scopes().mode(QualifiedSubject.parse(subject), defaultToGlobal));
    }

    /** {@code PUT /mode} and {@code PUT /mode/S}. */
    public void setMode(@Nullable String subject, Mode mode, boolean force) {
        write(rules.scopeChanges().setMode(QualifiedSubject.parse(subject), mode, force));
    }

    /** {@code DELETE /mode} and {@code DELETE /mode/S}: the mode before. */
    public Mode deleteMode(@Nullable String subject) {
        return write(rules.scopeChanges().deleteMode(QualifiedSubject.parse(subject)));
    }

    /** The scopes in a context that have a mode of their own, beginning with the context itself if it has one. */
    public SortedMap<QualifiedSubject, Mode> modes(String context) {
        return read(() -> {
            SortedMap<QualifiedSubject, Mode> modes = state.modes().all();
            modes.keySet().removeIf(scope -> !scope.context().equals(context));
            return modes;
        });
    }

    /** {@code DELETE /mode?recursive=true}. */
    public void deleteModes(List<QualifiedSubject> scopes) {
        write(rules.scopeChanges().deleteModes(scopes));
    }

    /** The queries for validating records. */
    public SchemaIndex index() {
        return index;
    }

    public RegistryStats stats() {
        return state.stats();
    }

    /** Why {@code _schemas} cannot be read at present. */
    public Optional<String> problem() {
        return store.problem();
    }

    /** Fails the requests in flight, and stops the thread. */
    @Override
    public void close() {
        store.close();
        thread.drain();
    }

    private QualifiedSubject followAlias(@Nullable String subject) {
        return rules.scopes().resolveAlias(QualifiedSubject.parse(subject));
    }

    private <T> T read(Supplier<T> query) {
        await(store.catchUp());
        return query.get();
    }

    private <T> T readParsing(
            String subject, int comparedVersion, SchemaRequest request, Function<QualifiedSubject, T> query) {
        QualifiedSubject name = QualifiedSubject.parse(subject);
        return compute(parsedChars(name, comparedVersion, request), () -> query.apply(name));
    }

    /** A short request also causes the parsing of the stored version that it is compared with. */
    private long parsedChars(QualifiedSubject subject, int comparedVersion, SchemaRequest request) {
        return read(() -> rules.parsedChars(subject, request.content()) + rules.parsedChars(subject, comparedVersion));
    }

    private <T> T compute(long parsedChars, Supplier<T> computation) {
        return budget.withMemory(parsedChars, () -> budget.withProcessor(computation));
    }

    /**
     * Decides on the caller's thread first. That answers the requests that change nothing, and leaves the results of
     * parsing and comparing in the operation, so that the store's thread has little to do.
     */
    private <T> T write(Operation<T> operation) {
        return commit(operation, read(() -> operation.decide(thread.wallClockMs())));
    }

    private <T> T commit(Operation<T> operation, Decision<T> trial) {
        return trial.records().isEmpty() ? trial.result() : await(store.write(operation));
    }

    private <T> T await(CompletableFuture<T> future) {
        try {
            // The store has its own timeout with a better message. This one applies if its thread is stuck.
            return future.get(2 * settings.timeoutMs(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RegistryException refusal ? refusal : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new RegistryException(
                    RegistryError.TIMEOUT, "The registry is overloaded; a change may still be stored");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException(
                    RegistryError.STORE_ERROR, "The request was interrupted; a change may still be stored");
        }
    }
}
