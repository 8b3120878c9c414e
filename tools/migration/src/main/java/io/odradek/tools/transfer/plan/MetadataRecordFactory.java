package io.odradek.tools.transfer.plan;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.ProducerIdsRecord;
import io.odradek.wire.control.metadata.QuotaEntityPart;
import io.odradek.wire.control.metadata.TopicRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TieringEntry;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the ids and metadata records that several parts of an import or export need. Stateless. */
public final class MetadataRecordFactory {

    public static final int TOPIC = 2;
    public static final int BROKER = 4;
    static final int GROUP = 32;

    private MetadataRecordFactory() {}

    public static Uuid id(UUID id) {
        return Uuid.newBuilder()
                .setMost(id.getMostSignificantBits())
                .setLeast(id.getLeastSignificantBits())
                .build();
    }

    public static UUID id(Uuid id) {
        return new UUID(id.getMost(), id.getLeast());
    }

    /** A name-based id that is the same on every node. Its Base64 form never starts with a dash. */
    public static UUID derived(String name) {
        UUID id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return new UUID(id.getMostSignificantBits() & Long.MAX_VALUE, id.getLeastSignificantBits());
    }

    public static MetadataRecord topic(String name, Uuid id) {
        return MetadataRecord.newBuilder()
                .setTopic(TopicRecord.newBuilder().setName(name).setTopicId(id))
                .build();
    }

    /**
     * @param value null removes the config
     */
    public static MetadataRecord config(int type, String resource, String key, @Nullable String value) {
        ConfigRecord.Builder config = ConfigRecord.newBuilder()
                .setResourceType(type)
                .setResourceName(resource)
                .setKey(key);
        return MetadataRecord.newBuilder()
                .setConfig(value == null ? config : config.setValue(value))
                .build();
    }

    public static MetadataRecord nextProducerId(long id) {
        return MetadataRecord.newBuilder()
                .setProducerIds(ProducerIdsRecord.newBuilder().setNextProducerId(id))
                .build();
    }

    public static QuotaEntityPart entity(String type, @Nullable String name) {
        QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder().setType(type);
        return (name == null ? part : part.setName(name)).build();
    }

    /** Whether a record of a snapshot describes neither the cluster's identity and counters, nor its brokers, topics and partitions. */
    public static boolean isSetting(MetadataRecord record) {
        return switch (record.getRecordCase()) {
            case CONFIG, ACL, SCRAM, CLIENT_QUOTA, DELEGATION_TOKEN -> true;
            default -> isOwn(record);
        };
    }

    /** Whether it is of a feature that Apache Kafka does not have. */
    static boolean isOwn(MetadataRecord record) {
        return switch (record.getRecordCase()) {
            case DELETED_TOPIC, DELETED_TOPIC_DEFAULT, TIERING, MIRROR, TABLE, SCHEMA_LOSSES -> true;
            default -> false;
        };
    }

    public static MetadataRecord tiering(TieringEntry.Builder entry) {
        return MetadataRecord.newBuilder().setTiering(entry).build();
    }
}
