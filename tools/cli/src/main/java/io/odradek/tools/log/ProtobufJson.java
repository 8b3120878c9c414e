package io.odradek.tools.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.IntList;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadata.UuidList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts any message of the metadata log to JSON values by its descriptor, so that new fields and records need no code
 * here. Hides secrets at every depth. Pure.
 */
record ProtobufJson(MetadataSecrets secrets) {

    /** Fields that Apache Kafka's records have under another name. */
    private static final Map<String, String> APACHE_NAMES = Map.ofEntries(
            Map.entry("FeatureRecord.level", "featureLevel"),
            Map.entry("BrokerRegistrationRecord.endpoints", "endPoints"),
            Map.entry("Endpoint.listener", "name"),
            Map.entry("PartitionRecord.partition", "partitionId"),
            Map.entry("PartitionChangeRecord.partition", "partitionId"),
            Map.entry("ConfigRecord.key", "name"),
            Map.entry("QuotaEntityPart.type", "entityType"),
            Map.entry("QuotaEntityPart.name", "entityName"),
            Map.entry("ScramRecord.user", "name"),
            Map.entry("DelegationTokenRecord.issued_ms", "issueTimestamp"),
            Map.entry("DelegationTokenRecord.max_ms", "maxTimestamp"),
            Map.entry("DelegationTokenRecord.expiry_ms", "expirationTimestamp"),
            Map.entry("AclRecord.permission", "permissionType"));

    /** An optional field that is not set is omitted. Of a newer release's fields only the numbers are known. */
    Map<String, @Nullable Object> fields(Message message) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)) {
                json.put(
                        APACHE_NAMES.getOrDefault(MetadataSecrets.name(field), field.getJsonName()),
                        MetadataSecrets.hides(field) ? MetadataSecrets.HIDDEN : value(message.getField(field)));
            }
        }
        if (message instanceof ConfigRecord config
                && config.hasValue()
                && secrets.hidesConfig(config.getResourceType(), config.getKey())) {
            json.put("value", MetadataSecrets.HIDDEN);
        }
        if (!message.getUnknownFields().isEmpty()) {
            json.put(
                    "unknownFields",
                    List.copyOf(message.getUnknownFields().asMap().keySet()));
        }
        return json;
    }

    private Object value(Object value) {
        return switch (value) {
            case Uuid id -> new org.apache.kafka.common.Uuid(id.getMost(), id.getLeast()).toString();
            case IntList list -> list.getValuesList();
            case UuidList list -> value(list.getValuesList());
            case Message message -> fields(message);
            case List<?> list -> list.stream().map(this::value).toList();
            case ByteString bytes -> Base64.getEncoder().encodeToString(bytes.toByteArray());
            case EnumValueDescriptor constant -> constant.getName();
            default -> value;
        };
    }
}
