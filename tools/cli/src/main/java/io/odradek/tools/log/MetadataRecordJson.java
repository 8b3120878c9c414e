package io.odradek.tools.log;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.odradek.log.remote.ManifestRef;
import io.odradek.tools.cli.Json;
import io.odradek.wire.control.metadata.BrokerChangeRecord;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Endpoint;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.DelegationTokenEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.metadatalog.TieringEntry;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
            case ConfigRecord _ -> {
                data.putIfAbsent("value", null);
                yield payload(type, data);
            }
            case DelegationTokenEntry token -> token(token);
            case TieringEntry tiering
            when tiering.getHead().hasValue() -> payload(type, Json.object("head", head(tiering.getHead())));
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

    private String token(DelegationTokenEntry token) {
        Map<String, @Nullable Object> data = token.hasValue() ? json.fields(token.getValue()) : Json.object();
        data.put("tokenId", token.getId());
        return payload(token.hasValue() ? "DELEGATION_TOKEN" : "REMOVE_DELEGATION_TOKEN", data);
    }

    private Map<String, @Nullable Object> head(TieringEntry.Head entry) {
        Map<String, @Nullable Object> data = json.fields(entry);
        data.put("value", head(entry.getValue()));
        return data;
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

    record Head(String key, long baseOffset, long endOffset, int endEpoch, long bytes, long objectCount) {}
}
