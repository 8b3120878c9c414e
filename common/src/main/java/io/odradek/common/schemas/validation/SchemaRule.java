package io.odradek.common.schemas.validation;

/**
 * What a topic requires of its keys, or of its values.
 *
 * @param isKey false for values
 * @param context the registry context of the subjects; it starts with a dot
 * @param checksPayload whether the data must also match the schema; otherwise only its id is checked
 */
public record SchemaRule(boolean isKey, Strategy strategy, String context, boolean checksPayload) {
    /** Confluent's subject name strategies. */
    public enum Strategy {
        TOPIC_NAME,
        RECORD_NAME,
        TOPIC_RECORD_NAME
    }
}
