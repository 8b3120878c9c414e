package io.odradek.tools.log;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.odradek.log.remote.ManifestRef;
import io.odradek.tools.cli.Json;
import io.odradek.wire.control.metadata.BrokerChangeRecord;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DeferredMarkersRecord;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadata.DeletedTopicRecord;
import io.odradek.wire.control.metadata.Endpoint;
import io.odradek.wire.control.metadata.MetadataBatch;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.tiering.BackupPinRecord;
import io.odradek.wire.control.tiering.PurgeTaskRecord;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import io.odradek.wire.control.tiering.StoreVerificationRecord;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats a record of Odradek's metadata log like the corresponding record of Apache Kafka. Pure. */
record MetadataRecordJson(ProtobufJson json) {

    /** Other types are named after their field in MetadataRecord. */
    private static final Map<String, String> APACHE_TYPES = Map.of(
            "feature", "FEATURE_LEVEL",
            "broker_registration", "REGISTER_BROKER",
            "broker_change", "BROKER_REGISTRATION_CHANGE",
            "scram", "USER_SCRAM_CREDENTIAL",
            "acl", "ACCESS_CONTROL_ENTRY",
            "remove_acl", "REMOVE_ACCESS_CONTROL_ENTRY");

    /** In the order of Apache Kafka's ids. */
    private static final List<String> SECURITY_PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

    private static final int BROKER = 4;
    private static final String TOKEN_PREFIX = "delegation-token/";

    /** Groups and client metrics subscriptions are stored as brokers named {@code TYPE/NAME}. */
    private static final Pattern TYPED_RESOURCE = Pattern.compile("(?s)(\\d{1,9})/(.*)");

    /** A message that is stored in base64 as a config of a nonexistent broker, whose name and key match the pattern. */
    private record Embedded(Pattern resourceAndKey, Message prototype) {
        Embedded(String resourceAndKey, Message prototype) {
            this(Pattern.compile(resourceAndKey), prototype);
        }
    }

    private static final List<Embedded> EMBEDDED = List.of(
            new Embedded(TOKEN_PREFIX + ".* token", DelegationTokenRecord.getDefaultInstance()),
            new Embedded("deleted-topic/.* deleted", DeletedTopicRecord.getDefaultInstance()),
            new Embedded("deleted-topic/.* replicas/.*", RetainedReplicasRecord.getDefaultInstance()),
            new Embedded("deleted-topic/.* markers/.*", DeferredMarkersRecord.getDefaultInstance()),
            new Embedded("tiered-storage/topic/.*", RemoteLogHeadRecord.getDefaultInstance()),
            new Embedded("tiered-storage/purge .*", PurgeTaskRecord.getDefaultInstance()),
            new Embedded("tiered-storage/verification .*", StoreVerificationRecord.getDefaultInstance()),
            new Embedded("tiered-storage/cluster backup", BackupPinRecord.getDefaultInstance()));

    /** The messages that a dump can contain, directly or as fields. */
    static Stream<Descriptor> rootTypes() {
        return Stream.concat(
                Stream.of(MetadataBatch.getDescriptor()),
                EMBEDDED.stream().map(embedded -> embedded.prototype.getDescriptorForType()));
    }

    String payload(MetadataRecord record) {
        Optional<Map.Entry<FieldDescriptor, Object>> set =
                record.getAllFields().entrySet().stream().findFirst();
        if (set.isEmpty() || !(set.get().getValue() instanceof Message content)) {
            return payload("UNKNOWN", json.fields(record));
        }
        String field = set.get().getKey().getName();
        String type = APACHE_TYPES.getOrDefault(field, field.toUpperCase(Locale.ROOT));
        Map<String, @Nullable Object> data = json.fields(content);
        return switch (content) {
            case ConfigRecord config -> config(config, data);
            case ScramRecord scram
            when scram.getStoredKey().isEmpty() ->
                payload("REMOVE_" + type, Json.object("name", scram.getUser(), "mechanism", scram.getMechanism()));
            case BrokerRegistrationRecord broker -> payload(type, registration(broker, data));
            case BrokerChangeRecord change -> payload(type, brokerChange(change, data));
            case ClientQuotaRecord quota -> payload(type, quota(quota, data));
            default -> payload(type, data);
        };
    }

    /** Odradek's records have no versions: they only gain fields. */
    private static String payload(String type, Map<String, @Nullable Object> data) {
        return Json.write(Json.object("type", type + "_RECORD", "version", 0, "data", data));
    }

    private Map<String, @Nullable Object> registration(
            BrokerRegistrationRecord broker, Map<String, @Nullable Object> data) {
        data.put(
                "endPoints",
                broker.getEndpointsList().stream().map(this::endpoint).toList());
        data.put("rack", broker.getRack().isEmpty() ? null : broker.getRack());
        return data;
    }

    private Map<String, @Nullable Object> endpoint(Endpoint endpoint) {
        Map<String, @Nullable Object> data = json.fields(endpoint);
        int id = SECURITY_PROTOCOLS.indexOf(endpoint.getSecurityProtocol());
        if (id >= 0) {
            data.put("securityProtocol", id);
        }
        return data;
    }

    /** Apache Kafka writes 1 for a state that begins and -1 for one that ends. */
    private static Map<String, @Nullable Object> brokerChange(
            BrokerChangeRecord change, Map<String, @Nullable Object> data) {
        data.replace("fenced", change.getFenced() ? 1 : -1);
        data.replace("inControlledShutdown", change.getInControlledShutdown() ? 1 : -1);
        return data;
    }

    private Map<String, @Nullable Object> quota(ClientQuotaRecord quota, Map<String, @Nullable Object> data) {
        List<Map<String, @Nullable Object>> entity =
                quota.getEntityList().stream().map(json::fields).toList();
        entity.forEach(part -> part.putIfAbsent("entityName", null));
        data.put("entity", entity);
        data.put("value", quota.getValue());
        data.put("remove", !quota.hasValue());
        return data;
    }

    private String config(ConfigRecord config, Map<String, @Nullable Object> data) {
        data.putIfAbsent("value", null);
        if (config.getResourceType() != BROKER) {
            return payload("CONFIG", data);
        }
        Optional<Message> embedded = embedded(config);
        String name = config.getResourceName();
        if (name.startsWith(TOKEN_PREFIX) && !config.hasValue()) {
            return payload("REMOVE_DELEGATION_TOKEN", Json.object("tokenId", name.substring(TOKEN_PREFIX.length())));
        }
        if (embedded.orElse(null) instanceof DelegationTokenRecord token) {
            Map<String, @Nullable Object> fields = json.fields(token);
            fields.put("tokenId", name.substring(TOKEN_PREFIX.length()));
            return payload("DELEGATION_TOKEN", fields);
        }
        embedded.ifPresent(message ->
                data.put("value", message instanceof RemoteLogHeadRecord head ? head(head) : json.fields(message)));
        Matcher typed = TYPED_RESOURCE.matcher(name);
        if (typed.matches()) {
            data.put("resourceType", Integer.valueOf(typed.group(1)));
            data.put("resourceName", typed.group(2));
        }
        return payload("CONFIG", data);
    }

    /** A manifest reference that cannot be parsed stays in base64. */
    private Map<String, @Nullable Object> head(RemoteLogHeadRecord head) {
        Map<String, @Nullable Object> data = json.fields(head);
        try {
            ManifestRef manifest = ManifestRef.fromBytes(head.getManifest().toByteArray());
            data.put(
                    "manifest",
                    new Head(
                            manifest.key(),
                            manifest.baseOffset(),
                            manifest.endOffset(),
                            manifest.endEpoch(),
                            manifest.bytes(),
                            manifest.objectCount()));
            return data;
        } catch (IllegalArgumentException e) {
            return data;
        }
    }

    /** Empty if the value is not an embedded message, or cannot be parsed as one. */
    private static Optional<Message> embedded(ConfigRecord config) {
        String resourceAndKey = config.getResourceName() + " " + config.getKey();
        for (Embedded embedded : EMBEDDED) {
            if (config.hasValue()
                    && embedded.resourceAndKey.matcher(resourceAndKey).matches()) {
                try {
                    return Optional.of(embedded.prototype
                            .getParserForType()
                            .parseFrom(Base64.getDecoder().decode(config.getValue())));
                } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    record Head(String key, long baseOffset, long endOffset, int endEpoch, long bytes, long objectCount) {}
}
