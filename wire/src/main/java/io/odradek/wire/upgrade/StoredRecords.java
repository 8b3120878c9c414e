package io.odradek.wire.upgrade;

import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates between metadata records and what is stored or sent at a {@link ClusterLevel}. At level 0, everything that Apache Kafka has no
 * record for is a config of a broker that does not exist, because 0.5.0 knows only that form. Each record keeps its position. Pure.
 */
public final class StoredRecords {
    static final int BROKER = 4;
    private static final int TOPIC = 2;

    /** The configs of groups and of client metrics subscriptions are those of a broker {@code TYPE/NAME}. */
    private static final Pattern TYPE_AND_NAME = Pattern.compile("(?s)(\\d{1,9})/(.*)");

    private StoredRecords() {}

    /**
     * Reads records of any level.
     *
     * @throws IllegalStateException if one is malformed
     */
    public static List<MetadataRecord> read(List<MetadataRecord> stored) {
        return stored.stream().map(StoredRecords::read).toList();
    }

    public static MetadataRecord read(MetadataRecord stored) {
        ConfigRecord config = stored.getConfig();
        if (config.getResourceType() != BROKER
                || config.getResourceName().chars().allMatch(Character::isDigit)) {
            return stored;
        }
        Matcher other = TYPE_AND_NAME.matcher(config.getResourceName());
        return other.matches()
                ? withResource(stored, Integer.parseInt(other.group(1)), other.group(2))
                : ConfigForm.read(config).orElse(stored);
    }

    /** Above level 0, a batch or snapshot that has the level also gets a record at which 0.5.0 stops. */
    public static List<MetadataRecord> write(int level, List<MetadataRecord> records) {
        List<MetadataRecord> stored = new ArrayList<>(records.size() + 1);
        records.forEach(record -> stored.add(write(level, record)));
        records.stream()
                .map(MetadataRecord::getFeature)
                .filter(feature -> feature.getLevel() > 0 && feature.getName().equals(ClusterLevel.FEATURE))
                .forEach(feature -> stored.add(
                        MetadataRecord.newBuilder().setRequiredFeature(feature).build()));
        return stored;
    }

    public static MetadataRecord write(int level, MetadataRecord record) {
        int type = record.getConfig().getResourceType();
        if (level > 0 || type == TOPIC || type == BROKER) {
            return record;
        }
        if (record.hasConfig()) {
            return withResource(record, BROKER, type + "/" + record.getConfig().getResourceName());
        }
        return record.getRecordCase().getNumber() > MetadataRecord.REQUIRED_FEATURE_FIELD_NUMBER
                ? MetadataRecord.newBuilder()
                        .setConfig(ConfigForm.write(record))
                        .build()
                : record;
    }

    private static MetadataRecord withResource(MetadataRecord record, int type, String name) {
        return MetadataRecord.newBuilder()
                .setConfig(record.getConfig().toBuilder().setResourceType(type).setResourceName(name))
                .build();
    }
}
