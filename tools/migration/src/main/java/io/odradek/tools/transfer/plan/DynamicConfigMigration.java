package io.odradek.tools.transfer.plan;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the dynamic configs that an import or export carries over, and translates removed keys to their replacements.
 * Stateless.
 */
final class DynamicConfigMigration {

    private static final String DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final int MIN_SEGMENT_BYTES = 1 << 20;

    private DynamicConfigMigration() {}

    /** Ordered so that a config set by its current name overrides one translated from a removed key. */
    static List<MetadataRecord> migrate(
            List<ConfigRecord> settings, OfflineController controller, TransferFindings findings) {
        List<MetadataRecord> migrated = new ArrayList<>();
        settings.stream()
                .sorted(Comparator.comparing(setting -> !setting.getKey().endsWith(DIFFERENCE)))
                .flatMap(setting -> modernize(setting, findings))
                .forEach(setting -> controller
                        .objection(setting)
                        .ifPresentOrElse(
                                reason -> skip(setting, reason, migrated, findings),
                                () -> migrated.add(MetadataRecord.newBuilder()
                                        .setConfig(setting)
                                        .build())));
        return migrated;
    }

    /** Without a limit that it cannot carry over, a topic would get the default, which may delete its records. */
    private static void skip(
            ConfigRecord setting, String reason, List<MetadataRecord> migrated, TransferFindings findings) {
        Optional<String> unlimited = RetentionDefaults.unlimited(setting.getKey())
                .filter(_ -> !setting.getKey().equals(RetentionDefaults.OFFSETS_MINUTES));
        unlimited.ifPresent(value -> migrated.add(MetadataRecord.newBuilder()
                .setConfig(setting.toBuilder().setValue(value))
                .build()));
        findings.skipped()
                .add(name(setting) + ": " + reason
                        + unlimited
                                .map(value -> "; it becomes '" + value + "', which deletes nothing")
                                .orElse(""));
    }

    private static Stream<ConfigRecord> modernize(ConfigRecord setting, TransferFindings findings) {
        String key = setting.getKey();
        String value = setting.getValue().strip();
        if (key.endsWith(DIFFERENCE)) {
            findings.notes().add(name(setting) + " becomes message.timestamp.before.max.ms and .after.max.ms");
            return Stream.of("before", "after")
                    .map(side -> setting.toBuilder()
                            .setKey(key.replace("difference", side))
                            .build());
        }
        if (key.matches("(log\\.)?segment\\.bytes")
                && value.matches("\\d{1,7}")
                && Integer.parseInt(value) < MIN_SEGMENT_BYTES) {
            findings.notes()
                    .add("%s is raised from %s to %d, the minimum".formatted(name(setting), value, MIN_SEGMENT_BYTES));
            return Stream.of(setting.toBuilder()
                    .setValue(Integer.toString(MIN_SEGMENT_BYTES))
                    .build());
        }
        if (key.equals(TieredExport.ENABLE) && Boolean.parseBoolean(value)) {
            findings.losses()
                    .add(("topic %s has records in Apache Kafka's tiered storage, which Odradek cannot read: mirror it"
                                    + " instead. With --accept-loss it keeps only the records on the brokers' disks, and is no longer tiered")
                            .formatted(setting.getResourceName()));
            return Stream.empty();
        }
        return Stream.of(setting);
    }

    static String name(ConfigRecord setting) {
        String name = setting.getResourceName();
        String resource = switch (setting.getResourceType()) {
            case MetadataRecordFactory.TOPIC -> "topic " + name;
            case MetadataRecordFactory.BROKER -> name.isEmpty() ? "all brokers" : "broker " + name;
            case MetadataRecordFactory.GROUP -> "group " + name;
            default -> "client metrics " + name;
        };
        return setting.getKey() + " of " + resource;
    }
}
