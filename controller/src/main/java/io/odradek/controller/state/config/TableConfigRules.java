package io.odradek.controller.state.config;

import io.odradek.config.SchemaValidationKeys;
import io.odradek.config.table.TableKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.TopicTables;
import io.odradek.controller.state.context.ItemRejectedException;
import java.util.Map;
import java.util.Optional;

/** Validates a topic's {@link TableKeys}. */
final class TableConfigRules {
    private TableConfigRules() {}

    /** @param image includes the earlier items of the request */
    static void validate(ClusterImage image, String topic, Map<String, String> configs) throws ItemRejectedException {
        if (TableKeys.isEnabled(configs)) {
            validateTable(new TopicTables(image), topic, configs);
        }
    }

    private static void validateTable(TopicTables tables, String topic, Map<String, String> configs)
            throws ItemRejectedException {
        if (!SchemaValidationKeys.appliesTo(topic)) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot have an Iceberg table: _schemas and topics whose names begin with __ are internal."
                            .formatted(topic));
        }
        if (TableKeys.upsert(configs).orElse(false) && configs.containsKey(TableKeys.PARTITION_SPEC.name())) {
            throw ConfigRules.invalid(
                    "Topic '%s' cannot have both iceberg.upsert=true and iceberg.partition.spec: a table with upserts is partitioned by kafka.partition."
                            .formatted(topic));
        }
        String name = TableKeys.tableName(topic, configs);
        if (tables.wantedBy(topic).equals(Optional.of(name))) {
            return;
        }
        for (Map.Entry<String, String> other : tables.wanted().entrySet()) {
            if (!other.getKey().equals(topic) && TableKeys.collide(name, other.getValue())) {
                throw ConfigRules.invalid(
                        "Topic '%s' cannot have the table %s, because another topic has the table %s. Set %s to another name."
                                .formatted(topic, name, other.getValue(), TableKeys.TABLE.name()));
            }
        }
    }
}
