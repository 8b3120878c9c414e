package io.odradek.schemas.registry.rules;

import io.odradek.common.schemas.SchemaLog;
import io.odradek.schemas.format.ParseMode;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.RuleSet;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.Versions;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The queries and decisions over one state. Thread-safe. */
public final class RegistryRules {
    private final RegistryState state;
    private final SchemaLog log;
    private final SchemaParser parser;
    private final TextIndex texts;
    private final Scopes scopes;
    private final Admission admission;
    private final SubjectQueries subjects;
    private final Deletions deletions;
    private final ScopeChanges scopeChanges;

    public RegistryRules(
            RegistryState state, Function<SchemaType, SchemaFormat> formats, RegistrySettings settings, SchemaLog log) {
        this.log = log;
        this.state = state;
        this.parser = new SchemaParser(state, formats, settings.parsedCacheCharsMax());
        this.texts = new TextIndex(state.versions());
        this.scopes = new Scopes(state, settings);
        this.admission = new Admission(state, settings.limits());
        this.subjects = new SubjectQueries(state);
        this.deletions = new Deletions(state, scopes, subjects);
        this.scopeChanges = new ScopeChanges(state, scopes, admission, settings.modeMutable());
    }

    public Operation<RegisteredSchema> register(QualifiedSubject subject, SchemaRequest request, boolean normalize) {
        return new Registration(this, subject, request, normalize, log);
    }

    /** Finds the schema as it is given, or else with the metadata and rules that a registration would add, or else without its empty rule set. Live versions win. */
    public RegisteredSchema lookUp(
            QualifiedSubject subject, SchemaRequest request, boolean normalize, boolean deleted) {
        subjects.checkExists(subject, deleted);
        Submission submission = new Submission(this, subject, request.content(), normalize);
        Submission.Prepared prepared = submission.prepareUnlessEmpty();
        String number = request.content().property(DataContracts.VERSION_PROPERTY);
        Predicate<StoredVersion> numbered = version -> number == null
                || number.equals(version.content().property(DataContracts.VERSION_PROPERTY))
                || number.equals(Integer.toString(version.schema().version()));
        Function<Predicate<StoredVersion>, Optional<RegisteredSchema>> among = eligible -> submission
                .find(prepared, prepared.given(), eligible)
                .or(() -> submission.find(prepared, prepared.completed(), eligible))
                .or(() -> RuleSet.EMPTY.equals(prepared.given().ruleSet())
                        ? submission.find(prepared, prepared.given().withRuleSet(null), eligible)
                        : Optional.empty());
        return among.apply(numbered.and(StoredVersion::isLive))
                .or(() -> deleted ? among.apply(numbered) : Optional.empty())
                .orElseThrow(() -> new RegistryException(
                        RegistryError.SCHEMA_NOT_FOUND, "Schema not found in subject '" + subject + "'"));
    }

    public List<String> checkCompatibility(QualifiedSubject subject, SchemaRequest request, boolean normalize) {
        return incompatibilities(
                subject, request, normalize, state.versions().newestFirst(subject, DeletedFilter.LIVE));
    }

    /** Any valid schema is compatible with the latest version of a subject that has none. */
    public List<String> checkCompatibility(
            QualifiedSubject subject, int version, SchemaRequest request, boolean normalize) {
        Optional<StoredVersion> found = subjects.find(subject, version, false);
        if (found.isEmpty() && version != Versions.LATEST) {
            throw SubjectQueries.versionNotFound(subject, version);
        }
        return incompatibilities(subject, request, normalize, found.stream());
    }

    private List<String> incompatibilities(
            QualifiedSubject subject, SchemaRequest request, boolean normalize, Stream<StoredVersion> newestFirst) {
        Submission submission = new Submission(this, subject, request.content(), normalize);
        Submission.Prepared prepared = submission.prepareUnlessEmpty();
        submission.checkNew(prepared);
        return submission.incompatibilities(prepared, newestFirst);
    }

    /** The length of the text and all references that a request with this content has to parse. */
    public long parsedChars(QualifiedSubject subject, SchemaContent content) {
        return new Submission(this, subject, content, false).parsedChars();
    }

    /** The same for a stored version that a request is compared with; 0 if there is none. */
    public long parsedChars(QualifiedSubject subject, int version) {
        return subjects.find(subject, version, false)
                .map(found -> parsedChars(subject, found.content()))
                .orElse(0L);
    }

    /** Parses a content without its references. */
    public ParsedSchema parse(SchemaContent content) {
        return parser.parse(content, List.of(), ParseMode.LOOKUP);
    }

    public SubjectQueries subjects() {
        return subjects;
    }

    public Scopes scopes() {
        return scopes;
    }

    public Deletions deletions() {
        return deletions;
    }

    public ScopeChanges scopeChanges() {
        return scopeChanges;
    }

    public SchemaParser parser() {
        return parser;
    }

    RegistryState state() {
        return state;
    }

    TextIndex texts() {
        return texts;
    }

    Admission admission() {
        return admission;
    }
}
