package io.odradek.wire.upgrade;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.odradek.common.id.KafkaUuid;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * How one entry of metadata_log.proto is written as a broker's config. Its value becomes text; a message is in base64.
 *
 * @param path the fields that lead from a record to the entry
 */
record ConfigForm(List<FieldDescriptor> path, Template broker, Template key) {
    /** The first that matches a config applies. */
    private static final List<ConfigForm> ALL = List.of(
            of("history_id", "metadata-history", "id"),
            of("schema_losses", "schema-ids", "losses"),
            of("delegation_token", "delegation-token/$id", "token"),
            of("table", "iceberg/tables", "$name"),
            of("deleted_topic_default.initial_ms", "deleted-topic/defaults", "initial.retention.ms"),
            of("deleted_topic_default.controller_ms", "deleted-topic/defaults", "controller.retention.ms"),
            of("deleted_topic.deletion", "deleted-topic/$topic_id", "deleted"),
            of("deleted_topic.restored_ms", "deleted-topic/$topic_id", "restored.ms"),
            of("deleted_topic.purged_ms", "deleted-topic/$topic_id", "purged.ms"),
            of("deleted_topic.replicas", "deleted-topic/$topic_id", "replicas/$broker_id"),
            of("deleted_topic.markers", "deleted-topic/$topic_id", "markers/$producer_id"),
            of("tiering.head", "tiered-storage/topic/$topic_id", "$partition"),
            of("tiering.untiered_start", "tiered-storage/untiered-start/$topic_id", "$partition"),
            of("tiering.purge", "tiered-storage/purge", "$directory"),
            of("tiering.verification", "tiered-storage/verification", "$broker_id"),
            of("tiering.support", "tiered-storage/support", "$broker_id"),
            of("tiering.enabled_offset", "tiered-storage/cluster", "enabled.offset"),
            of("tiering.store_id", "tiered-storage/cluster", "store.id"),
            of("tiering.backup", "tiered-storage/cluster", "backup"),
            of("tiering.backup_attempt", "tiered-storage/cluster", "backup.attempt"),
            of("mirror.definition", "mirror/name/$name", "mirror"),
            of("mirror.secrets", "mirror/name/$name", "secrets"),
            of("mirror.acl", "mirror/acls", "$id"),
            of("mirror.owner", "mirror/owners", "$topic_id"),
            of("mirror.topic", "mirror/topic/$topic_id", "topic"),
            of("mirror.checkpoint", "mirror/topic/$topic_id", "checkpoint"),
            of("mirror.partition", "mirror/topic/$topic_id", "$partition"));

    /** A fixed text, which a field of the entry, or of the message around it, may follow. */
    private record Template(String prefix, @Nullable String field) {
        static Template of(String text) {
            String[] parts = text.split("\\$", -1);
            return new Template(parts[0], parts.length > 1 ? parts[1] : null);
        }

        boolean matches(String text) {
            return field == null ? text.equals(prefix) : text.startsWith(prefix);
        }

        String print(List<Message> messages) {
            for (Message message : messages) {
                @Nullable FieldDescriptor found = find(message.getDescriptorForType());
                if (found != null) {
                    return prefix + text(message.getField(found));
                }
            }
            return prefix;
        }

        void parse(String text, Message.Builder message) throws InvalidProtocolBufferException {
            @Nullable FieldDescriptor found = find(message.getDescriptorForType());
            if (found != null) {
                set(message, found, text.substring(prefix.length()));
            }
        }

        private @Nullable FieldDescriptor find(Descriptor type) {
            @Nullable FieldDescriptor found = field == null ? null : type.findFieldByName(field);
            return found == null || found.getRealContainingOneof() != null ? null : found;
        }
    }

    private static ConfigForm of(String fields, String broker, String key) {
        List<FieldDescriptor> path = new ArrayList<>();
        Descriptor type = MetadataRecord.getDescriptor();
        for (String name : fields.split("\\.", -1)) {
            path.add(type.findFieldByName(name));
            type = path.getLast().getMessageType();
        }
        return new ConfigForm(List.copyOf(path), Template.of(broker), Template.of(key));
    }

    /** Empty for a config that is no entry. */
    static Optional<MetadataRecord> read(ConfigRecord config) {
        for (ConfigForm form : ALL) {
            if (form.broker.matches(config.getResourceName()) && form.key.matches(config.getKey())) {
                try {
                    return Optional.of((MetadataRecord) form.parse(config, MetadataRecord.newBuilder(), 0));
                } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                    throw new IllegalStateException(
                            "the metadata has a malformed record %s of %s"
                                    .formatted(config.getKey(), config.getResourceName()),
                            e);
                }
            }
        }
        return Optional.empty();
    }

    private Message parse(ConfigRecord config, Message.Builder message, int depth)
            throws InvalidProtocolBufferException {
        broker.parse(config.getResourceName(), message);
        key.parse(config.getKey(), message);
        if (depth < path.size()) {
            message.setField(path.get(depth), parse(config, message.newBuilderForField(path.get(depth)), depth + 1));
        } else if (config.hasValue()) {
            set(message, valueField(), config.getValue());
        }
        return message.build();
    }

    static ConfigRecord write(MetadataRecord record) {
        for (ConfigForm form : ALL) {
            List<Message> messages = new ArrayList<>(List.of(record));
            for (FieldDescriptor field : form.path) {
                if (!messages.getLast().hasField(field)) {
                    break;
                }
                messages.add((Message) messages.getLast().getField(field));
            }
            if (messages.size() > form.path.size()) {
                return form.print(messages);
            }
        }
        throw new IllegalArgumentException("Level 0 has no form for this " + record.getRecordCase() + " record.");
    }

    private ConfigRecord print(List<Message> messages) {
        var config = ConfigRecord.newBuilder()
                .setResourceType(StoredRecords.BROKER)
                .setResourceName(broker.print(messages))
                .setKey(key.print(messages));
        if (messages.getLast().hasField(valueField())) {
            config.setValue(text(messages.getLast().getField(valueField())));
        }
        return config.build();
    }

    private FieldDescriptor valueField() {
        return path.getLast().getMessageType().findFieldByName("value");
    }

    private static String text(Object value) {
        return switch (value) {
            case Uuid id -> KafkaUuid.print(new UUID(id.getMost(), id.getLeast()));
            case Message message -> Base64.getEncoder().encodeToString(message.toByteArray());
            default -> value.toString();
        };
    }

    private static void set(Message.Builder message, FieldDescriptor field, String text)
            throws InvalidProtocolBufferException {
        message.setField(
                field,
                switch (field.getJavaType()) {
                    case INT -> Integer.valueOf(text);
                    case LONG -> Long.valueOf(text);
                    case MESSAGE -> parse(message.newBuilderForField(field), text);
                    default -> text;
                });
    }

    private static Message parse(Message.Builder value, String text) throws InvalidProtocolBufferException {
        if (value instanceof Uuid.Builder id) {
            UUID parsed = KafkaUuid.parse(text);
            return id.setMost(parsed.getMostSignificantBits())
                    .setLeast(parsed.getLeastSignificantBits())
                    .build();
        }
        return value.mergeFrom(Base64.getDecoder().decode(text)).build();
    }
}
