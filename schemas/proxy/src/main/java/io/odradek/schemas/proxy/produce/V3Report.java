package io.odradek.schemas.proxy.produce;

import com.fasterxml.jackson.core.JsonGenerator;
import io.odradek.schemas.http.server.HttpError;
import io.odradek.schemas.proxy.client.KafkaErrors;
import io.odradek.schemas.registry.model.RegisteredSchema;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * An encoded v3 record and its delivery report.
 *
 * @param id null outside a batch
 */
record V3Report(
        @Nullable String id, OutgoingRecord record, V3Part.@Nullable Summary key, V3Part.@Nullable Summary value) {

    static V3Report failed(@Nullable String id, HttpError error) {
        OutgoingRecord record = new OutgoingRecord(null, null, null, null, List.of());
        record.fail(error);
        return new V3Report(id, record, null, null);
    }

    /** Sends the records that have not failed yet, and gives each an outcome. */
    static void deliver(List<V3Report> reports, TopicWriter writer) throws InterruptedException {
        List<OutgoingRecord> records = reports.stream()
                .filter(report -> !report.hasFailed())
                .map(V3Report::record)
                .toList();
        try {
            if (!records.isEmpty()) {
                writer.write(records, writer.partitions(records));
            }
        } catch (HttpError | KafkaException e) {
            HttpError error = e instanceof HttpError refusal ? refusal : KafkaErrors.toHttp(e);
            records.forEach(record -> record.fail(error));
        }
    }

    /** The v3 API has one code for an unknown topic and an unknown partition. */
    static int code(HttpError error) {
        return error.code() == KafkaErrors.TOPIC_NOT_FOUND || error.code() == KafkaErrors.PARTITION_NOT_FOUND
                ? KafkaErrors.UNKNOWN_TOPIC_OR_PARTITION
                : error.code();
    }

    boolean hasFailed() {
        return record.error() != null;
    }

    /** The heap of a failed record's report. */
    long errorBytes() {
        HttpError error = record.error();
        return error == null
                ? 0
                : OutgoingRecord.OVERHEAD_BYTES
                        + 2L * String.valueOf(error.getMessage()).length();
    }

    void writeTo(JsonGenerator json, String clusterId) throws IOException {
        json.writeStartObject();
        if (id != null) {
            json.writeStringField("id", id);
        }
        HttpError error = record.error();
        if (error != null) {
            json.writeNumberField("error_code", code(error));
            json.writeStringField("message", error.getMessage());
        } else {
            RecordMetadata metadata = record.metadata();
            if (id == null) {
                json.writeNumberField("error_code", 200);
            }
            json.writeStringField("cluster_id", clusterId);
            json.writeStringField("topic_name", metadata.topic());
            json.writeNumberField("partition_id", metadata.partition());
            json.writeNumberField("offset", metadata.offset());
            json.writeStringField(
                    "timestamp", Instant.ofEpochMilli(metadata.timestamp()).toString());
            writeSummary(json, "key", key);
            writeSummary(json, "value", value);
        }
        json.writeEndObject();
    }

    private static void writeSummary(JsonGenerator json, String field, V3Part.@Nullable Summary summary)
            throws IOException {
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
