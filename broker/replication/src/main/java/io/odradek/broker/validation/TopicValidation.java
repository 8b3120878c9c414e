package io.odradek.broker.validation;

import io.odradek.common.schemas.validation.SchemaRule;
import io.odradek.config.SchemaValidationKeys;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A topic's schema validation configs.
 *
 * @param key null if keys are not checked
 * @param value null if values are not checked
 * @param audit whether invalid records are only counted and logged
 */
public record TopicValidation(
        @Nullable SchemaRule key, @Nullable SchemaRule value, boolean audit) {
    /** Null if a topic with these overrides is not validated. */
    public static @Nullable TopicValidation of(Map<String, String> configs) {
        return SchemaValidationKeys.isEnabled(configs)
                ? new TopicValidation(
                        rule(true, SchemaValidationKeys.KEY, configs),
                        rule(false, SchemaValidationKeys.VALUE, configs),
                        SchemaValidationKeys.isAudit(configs))
                : null;
    }

    private static @Nullable SchemaRule rule(
            boolean isKey, SchemaValidationKeys.Part part, Map<String, String> configs) {
        return part.isChecked(configs)
                ? new SchemaRule(
                        isKey,
                        part.strategy().in(configs),
                        SchemaValidationKeys.CONTEXT.in(configs),
                        part.payload().in(configs))
                : null;
    }

    /** Whether a single record can take long, because its check may parse a schema or a payload. */
    boolean mayBeSlow() {
        return mayBeSlow(key) || mayBeSlow(value);
    }

    private static boolean mayBeSlow(@Nullable SchemaRule rule) {
        return rule != null && (rule.checksPayload() || rule.strategy() != SchemaRule.Strategy.TOPIC_NAME);
    }
}
