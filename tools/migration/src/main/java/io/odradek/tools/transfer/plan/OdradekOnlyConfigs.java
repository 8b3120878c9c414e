package io.odradek.tools.transfer.plan;

import io.odradek.common.id.KafkaUuid;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.DeletedTopicEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the settings that an export loses because Apache Kafka does not have them. Stateless. */
public final class OdradekOnlyConfigs {
    private static final String FLUSH_POLICY = "log.flush.policy";

    private OdradekOnlyConfigs() {}

    /** Returns the dynamic configs that Apache Kafka supports. */
    static List<ConfigRecord> without(
            List<ConfigRecord> settings, OfflineController controller, TransferFindings findings) {
        List<ConfigRecord> shared = new ArrayList<>();
        for (ConfigRecord setting : settings) {
            if (controller.isOwnSetting(setting.getKey())) {
                findings.skipped().add(DynamicConfigMigration.name(setting) + reason(setting.getKey()));
            } else {
                shared.add(setting);
            }
        }
        return shared;
    }

    /** Reports the deleted topics and the tables. */
    static void report(List<MetadataRecord> metadata, TransferFindings findings) {
        Set<Uuid> restored = metadata.stream()
                .map(MetadataRecord::getDeletedTopic)
                .filter(DeletedTopicEntry::hasRestoredMs)
                .map(DeletedTopicEntry::getTopicId)
                .collect(Collectors.toSet());
        for (MetadataRecord record : metadata) {
            Uuid id = record.getDeletedTopic().getTopicId();
            if (record.getDeletedTopic().hasDeletion() && !restored.contains(id)) {
                findings.skipped()
                        .add("the deleted topic with id %s: Apache Kafka cannot restore it"
                                .formatted(KafkaUuid.print(MetadataRecordFactory.id(id))));
            } else if (record.hasTable()) {
                findings.skipped()
                        .add("the Iceberg table %s: Apache Kafka does not write it; its files stay"
                                .formatted(record.getTable().getName()));
            }
        }
    }

    /** Whether the record is of a feature level that Apache Kafka does not know, and with which it refuses to start. */
    static boolean isOwnFeature(MetadataRecord record) {
        String name = record.getFeature().getName();
        return name.equals(ClusterLevel.FEATURE)
                || name.equals("tiered.storage.version")
                || RetiredFeatures.contains(name);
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
