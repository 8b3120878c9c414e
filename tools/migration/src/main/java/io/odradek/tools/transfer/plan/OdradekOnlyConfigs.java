package io.odradek.tools.transfer.plan;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.offline.OfflineController;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Reports the settings that an export loses because Apache Kafka does not have them. Stateless. */
public final class OdradekOnlyConfigs {
    private static final String FLUSH_POLICY = "log.flush.policy";

    /** The metadata of deleted topics is stored as configs of brokers with such names. */
    private static final String DELETED_TOPIC = "deleted-topic/";

    /** The same for Iceberg tables; see tables.proto. */
    private static final String TABLES = "iceberg/tables";

    /** The same for the state of the schema registry's ids, which is no setting. */
    private static final String SCHEMA_IDS = "schema-ids";

    private OdradekOnlyConfigs() {}

    /** Returns the dynamic configs that Apache Kafka supports. */
    static List<ConfigRecord> without(
            List<ConfigRecord> settings, OfflineController controller, TransferFindings findings) {
        List<ConfigRecord> shared = new ArrayList<>();
        for (ConfigRecord setting : settings) {
            if (setting.getResourceName().startsWith(DELETED_TOPIC)) {
                reportDeletedTopic(setting, settings, findings);
            } else if (setting.getResourceName().equals(TABLES)) {
                findings.skipped()
                        .add("the Iceberg table %s: Apache Kafka does not write it; its files stay"
                                .formatted(setting.getKey()));
            } else if (controller.isOwnSetting(setting.getKey())) {
                findings.skipped().add(DynamicConfigMigration.name(setting) + reason(setting.getKey()));
            } else if (!setting.getResourceName().equals(SCHEMA_IDS)) {
                shared.add(setting);
            }
        }
        return shared;
    }

    private static void reportDeletedTopic(ConfigRecord setting, List<ConfigRecord> all, TransferFindings findings) {
        if (setting.getKey().equals("deleted")
                && all.stream()
                        .noneMatch(other -> other.getKey().equals("restored.ms")
                                && other.getResourceName().equals(setting.getResourceName()))) {
            findings.skipped()
                    .add("the deleted topic with id %s: Apache Kafka cannot restore it"
                            .formatted(setting.getResourceName().substring(DELETED_TOPIC.length())));
        }
    }

    /** Reports such keys in a node's {@code server.properties}, and default behaviour that Apache Kafka lacks. */
    public static void check(
            Properties node, ClusterTransferPlan plan, OfflineController controller, TransferFindings findings) {
        node.stringPropertyNames().stream()
                .filter(controller::isOwnSetting)
                .sorted()
                .forEach(key -> findings.skipped().add(key + " of this node" + reason(key)));
        if (!node.containsKey(FLUSH_POLICY)) {
            findings.skipped().add("the default " + FLUSH_POLICY + "=sync" + reason(FLUSH_POLICY));
        }
        if (!plan.shareGroups().isEmpty()) {
            findings.notes()
                    .add("Apache Kafka ignores the header delivery.time: share groups get delayed records at once");
        }
    }

    private static String reason(String key) {
        return ": Apache Kafka has no such setting"
                + switch (key) {
                    case "delivery.delay.ms" -> ", and delivers all records at once";
                    case "confluent.key.schema.validation",
                            "confluent.value.schema.validation",
                            "schema.validation.key.payload",
                            "schema.validation.value.payload" -> ", and does not validate records";
                    case FLUSH_POLICY -> ", and acknowledges records without an fsync";
                    default -> "";
                };
    }
}
