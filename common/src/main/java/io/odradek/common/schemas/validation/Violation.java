package io.odradek.common.schemas.validation;

/**
 * Why a key or value is invalid.
 *
 * @param message one line in lower case without a full stop. It reaches clients and logs, so it has nothing from the
 *     record but the schema id.
 */
public record Violation(Reason reason, String message) {
    /** In lower case, these are the values of the metrics' {@code reason} label. */
    public enum Reason {
        NO_SCHEMA_ID,
        UNKNOWN_SCHEMA,
        WRONG_SUBJECT,
        DELETED_SCHEMA,
        /** The schema is registered, but does not parse, or has no name for the subject name strategy. */
        UNUSABLE_SCHEMA,
        INVALID_PAYLOAD;

        /** Whether the verdict is final only after {@link RecordValidator#catchUp}. */
        public boolean dependsOnRegistry() {
            return this != NO_SCHEMA_ID && this != INVALID_PAYLOAD;
        }
    }
}
