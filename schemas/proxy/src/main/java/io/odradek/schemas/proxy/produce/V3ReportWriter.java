package io.odradek.schemas.proxy.produce;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import io.odradek.schemas.http.server.HttpError;
import io.odradek.schemas.registry.model.RegisteredSchema;
import java.io.IOException;
import java.time.Instant;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Writes the v3 delivery reports of one topic. What they repeat is encoded once. Confined to its request. */
final class V3ReportWriter {
    private static final SerializableString CLUSTER_ID = new SerializedString("cluster_id");
    private static final SerializableString TOPIC_NAME = new SerializedString("topic_name");
    private static final SerializableString PARTITION_ID = new SerializedString("partition_id");
    private static final SerializableString TIMESTAMP = new SerializedString("timestamp");

    private final JsonGenerator json;
    private final SerializableString clusterId;
    private @Nullable SerializableString topic;
    private @Nullable SerializableString time;
    private long timeMs;

    V3ReportWriter(JsonGenerator json, String clusterId) {
        this.json = json;
        this.clusterId = new SerializedString(clusterId);
    }

    void write(V3Report report) throws IOException {
        json.writeStartObject();
        if (report.id() != null) {
            json.writeStringField("id", report.id());
        }
        HttpError error = report.record().error();
        if (error != null) {
            json.writeNumberField("error_code", V3Report.code(error));
            json.writeStringField("message", error.getMessage());
        } else {
            if (report.id() == null) {
                json.writeNumberField("error_code", 200);
            }
            writePosition(report.record().metadata());
            writeSummary("key", report.key());
            writeSummary("value", report.value());
        }
        json.writeEndObject();
    }

    private void writePosition(RecordMetadata metadata) throws IOException {
        if (topic == null) {
            topic = new SerializedString(metadata.topic());
        }
        if (time == null || timeMs != metadata.timestamp()) {
            timeMs = metadata.timestamp();
            time = new SerializedString(Instant.ofEpochMilli(timeMs).toString());
        }
        json.writeFieldName(CLUSTER_ID);
        json.writeString(clusterId);
        json.writeFieldName(TOPIC_NAME);
        json.writeString(topic);
        json.writeFieldName(PARTITION_ID);
        json.writeNumber(metadata.partition());
        json.writeNumberField("offset", metadata.offset());
        json.writeFieldName(TIMESTAMP);
        json.writeString(time);
    }

    private void writeSummary(String field, V3Part.@Nullable Summary summary) throws IOException {
        if (summary == null) {
            return;
        }
        json.writeObjectFieldStart(field);
        json.writeStringField("type", summary.type().name());
        RegisteredSchema schema = summary.schema();
        if (schema != null) {
            json.writeStringField("subject", schema.subject().toString());
            json.writeNumberField("schema_id", schema.id());
            json.writeNumberField("schema_version", schema.version());
        }
        json.writeNumberField("size", summary.size());
        json.writeEndObject();
    }
}
