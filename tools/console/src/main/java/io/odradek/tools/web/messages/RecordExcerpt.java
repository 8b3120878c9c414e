package io.odradek.tools.web.messages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a record that the console displays: copies of the first bytes of its key, value and headers, so that its
 * batch can be released. Pure.
 */
record RecordExcerpt(int partition, long offset, long timestamp, Map<String, @Nullable Object> content) {
    static final int MAX_HEADERS = 64;
    static final int LISTED_BYTES = 512;
    static final int DETAIL_BYTES = 256 << 10;
    private static final int HEADER_BYTES = 1024;

    /**
     * @param detailed whether to include headers, and more bytes than a list row shows
     */
    static RecordExcerpt of(int partition, RecordBatchView batch, LogRecord record, boolean detailed) {
        int max = detailed ? DETAIL_BYTES : LISTED_BYTES;
        var content = object("key", part(record.key(), max), "value", part(record.value(), max));
        if (detailed) {
            content.putAll(object(
                    "compression",
                    batch.compression().configName(),
                    "transactional",
                    batch.isTransactional(),
                    "moreHeaders",
                    record.headers().size() > MAX_HEADERS,
                    "headers",
                    record.headers().stream()
                            .limit(MAX_HEADERS)
                            .map(h ->
                                    object("name", "%.256s".formatted(h.key()), "value", part(h.value(), HEADER_BYTES)))
                            .toList()));
        }
        return new RecordExcerpt(partition, record.offset(), record.timestamp(), content);
    }

    /** A placeholder for records that could not be read; a search must not skip them silently. */
    static RecordExcerpt unread(int partition, long offset, long timestamp, String cause) {
        return new RecordExcerpt(
                partition,
                offset,
                timestamp,
                object("unread", "The console cannot read this batch (" + cause + "): use kafka-console-consumer.sh."));
    }

    private static @Nullable Object part(@Nullable ByteBuffer bytes, int max) {
        if (bytes == null) {
            return null;
        }
        byte[] first = new byte[Math.min(max, bytes.remaining())];
        bytes.get(bytes.position(), first);
        return object("size", bytes.remaining(), "base64", Base64.getEncoder().encodeToString(first));
    }

    Object json() {
        var json = object("partition", partition, "offset", offset, "timestamp", timestamp);
        json.putAll(content);
        return json;
    }
}
