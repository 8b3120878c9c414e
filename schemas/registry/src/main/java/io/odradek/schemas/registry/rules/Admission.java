package io.odradek.schemas.registry.rules;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.RegistryLimits;
import io.odradek.schemas.registry.state.HeapEstimate;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.ScopeTable;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the names and the {@link RegistryLimits} of what a request would add. */
record Admission(RegistryState state, RegistryLimits limits) {
    private static final int EXEMPT_SETTING_BYTES = 1024;
    private static final Pattern CONTEXT = Pattern.compile("\\.[^\\p{Cc}\\p{Cs}:]{0,254}");
    private static final Set<String> RESERVED_NAMES = Set.of("__GLOBAL", "__EMPTY");

    void checkSubject(QualifiedSubject subject) {
        if (Scopes.isTopLevel(subject) && state.versions().count(subject) == 0) {
            throw invalidSubject("its name is empty");
        }
        checkScope(subject);
    }

    /** Checks the name of a subject or a context. One that an imported log already has is accepted. */
    void checkScope(QualifiedSubject scope) {
        if (state.versions().count(scope) > 0) {
            return;
        }
        String name = scope.name();
        if (scope.toString().length() > limits.subjectCharsMax()) {
            throw invalidSubject("it is longer than " + limits.subjectCharsMax() + " characters");
        }
        if (name.codePoints().anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
            throw invalidSubject("it contains a control character or invalid Unicode");
        }
        if (!CONTEXT.matcher(scope.context()).matches() && !state.hasVersions(scope.context())) {
            throw invalidSubject("a context's name has up to 254 characters, and no control character or colon");
        }
        if (name.startsWith(":.") || name.startsWith(QualifiedSubject.ANY_CONTEXT_PREFIX)) {
            throw invalidSubject("it must be in exactly one context");
        }
        if (RESERVED_NAMES.contains(name)
                || (scope.context().equals(QualifiedSubject.GLOBAL_CONTEXT) && !scope.isContext())) {
            throw invalidSubject("'" + scope + "' is reserved");
        }
    }

    void checkVersion(QualifiedSubject subject, LogRecord record) {
        checkSize(record, 0);
        String remedy = "; delete some permanently";
        if (state.versions().count() >= limits.versionsMax()) {
            throw full("The registry has reached its limit of " + limits.versionsMax() + " versions" + remedy);
        }
        if (state.versions().count(subject) >= limits.subjectVersionsMax()) {
            throw full("Subject '" + subject + "' has reached the limit of " + limits.subjectVersionsMax() + " versions"
                    + remedy);
        }
        Set<String> contexts = state.contextsWithIds();
        if (!subject.inDefaultContext()
                && !contexts.contains(subject.context())
                && contexts.size() >= limits.contextsMax()) {
            throw full("The registry has reached its limit of " + limits.contextsMax() + " contexts");
        }
    }

    /** Small settings of the top-level scopes are exempt from the totals, so that a full registry can still be made read-only. */
    void checkSetting(QualifiedSubject scope, LogRecord record, ScopeTable<?> table) {
        if (Scopes.isTopLevel(scope)) {
            checkSize(record, Math.max(table.sizeBytes(scope), EXEMPT_SETTING_BYTES));
            return;
        }
        checkSize(record, table.sizeBytes(scope));
        if (table.get(scope).isEmpty()
                && state.configs().count() + state.modes().count() >= limits.settingsMax()) {
            throw full("The registry has reached its limit of " + limits.settingsMax() + " configs and modes");
        }
    }

    private void checkSize(LogRecord record, int replacedBytes) {
        if (record.sizeBytes() > limits.recordBytesMax()) {
            throw new RegistryException(
                    RegistryError.SCHEMA_TOO_LARGE,
                    "The request needs a record of " + record.sizeBytes() + " bytes; the limit is "
                            + limits.recordBytesMax());
        }
        int growth = HeapEstimate.of(record) - replacedBytes;
        if (growth > 0 && state.heapBytes() + growth > limits.totalBytesMax()) {
            throw full("The registry would exceed its limit of " + limits.totalBytesMax()
                    + " bytes of memory; delete some versions permanently, or raise schema.registry.state.max.bytes");
        }
    }

    private static RegistryException invalidSubject(String reason) {
        return new RegistryException(RegistryError.INVALID_SUBJECT, "Invalid subject: " + reason);
    }

    private static RegistryException full(String message) {
        return new RegistryException(RegistryError.OPERATION_NOT_PERMITTED, message);
    }
}
