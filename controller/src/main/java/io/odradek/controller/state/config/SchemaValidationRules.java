package io.odradek.controller.state.config;

import io.odradek.config.SchemaValidationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.controller.state.context.ItemRejectedException;
import java.util.Map;

/** Validates a topic's {@link SchemaValidationKeys}. */
final class SchemaValidationRules {
    private SchemaValidationRules() {}

    static void validate(String topic, Map<String, String> configs) throws ItemRejectedException {
        requireConsistent(SchemaValidationKeys.KEY, configs);
        requireConsistent(SchemaValidationKeys.VALUE, configs);
        String mode = SchemaValidationKeys.MODE.name();
        boolean audit = SchemaValidationKeys.isAudit(configs);
        if (!SchemaValidationKeys.isEnabled(configs)) {
            if (audit) {
                throw ConfigRules.invalid("%s=audit would check nothing in topic '%s'. Also set %s=true, or remove %s."
                        .formatted(mode, topic, SchemaValidationKeys.VALUE.id().name(), mode));
            }
            return;
        }
        if (!SchemaValidationKeys.appliesTo(topic)) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot have schema validation: _schemas and topics whose names begin with __ are internal."
                            .formatted(topic));
        }
        if (!audit && TopicKeys.DEAD_LETTER_QUEUE_ENABLE.key().in(configs)) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot both enforce schemas and have %s=true: a rejected dead-letter record would block its share group. Set %s=audit."
                            .formatted(topic, TopicKeys.DEAD_LETTER_QUEUE_ENABLE.name(), mode));
        }
    }

    private static void requireConsistent(SchemaValidationKeys.Part part, Map<String, String> configs)
            throws ItemRejectedException {
        if (part.payload().in(configs)
                && configs.containsKey(part.id().name())
                && !part.id().in(configs)) {
            throw ConfigRules.invalid("%s=true contradicts %s=false: a payload is checked against the schema of its id."
                    .formatted(part.payload().name(), part.id().name()));
        }
    }
}
