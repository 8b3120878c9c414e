package io.odradek.tools.web.messages;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.web.http.RequestParams;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the parts of a topic's records in the formats that the user chose. Pure.
 *
 * @param internal replaces {@link PayloadFormat#TEXT} for keys and values; null unless the topic is a coordinator's
 */
record RecordDecoder(
        PayloadFormat keys,
        PayloadFormat values,
        PayloadFormat headers,
        @Nullable InternalTopicDecoder internal) {

    static RecordDecoder of(String topic, RequestParams params) {
        return new RecordDecoder(
                PayloadFormat.of(params, "keyAs"),
                PayloadFormat.of(params, "valueAs"),
                PayloadFormat.of(params, "headerAs"),
                InternalTopicDecoder.of(topic));
    }

    Decoded key(LogRecord record) {
        return internal != null && keys == PayloadFormat.TEXT ? internal.key(record) : keys.decode(record.key());
    }

    Decoded value(LogRecord record) {
        return internal != null && values == PayloadFormat.TEXT
                ? internal.value(record)
                : values.decode(record.value());
    }
}
