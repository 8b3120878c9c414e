package io.odradek.sim.mixed.model;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.client.RecordDecoder;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A record that a producer sent, whether or not it was appended.
 *
 * @param id unique in a run; a header carries it, because a tombstone has no value
 * @param topicId null if the request names the topic, so that the record may reach any topic of that name
 * @param deliveryMs the virtual time in its {@code delivery.time} header, or 0
 */
public record SentRecord(
        int id,
        SimPartition address,
        @Nullable UUID topicId,
        int key,
        boolean tombstone,
        long sentMs,
        long deliveryMs,
        SentTransaction transaction) {
    private static final String ID_HEADER = "id";

    public void appendTo(BatchBuilder batch) {
        List<LogRecord.Header> headers = new ArrayList<>();
        headers.add(new LogRecord.Header(ID_HEADER, digits(id)));
        if (deliveryMs > 0) {
            headers.add(new LogRecord.Header("delivery.time", digits(ShareGroupPlan.BEGIN_MS + deliveryMs)));
        }
        batch.add(ShareGroupPlan.BEGIN_MS + sentMs, digits(key), value(), headers);
    }

    static int idOf(LogRecord record) {
        return Integer.parseInt(RecordDecoder.headers(record).getOrDefault(ID_HEADER, "-1"));
    }

    boolean hasContentOf(LogRecord record) {
        return digits(key).equals(record.key()) && Objects.equals(value(), record.value());
    }

    private @Nullable ByteBuffer value() {
        return tombstone ? null : digits(id);
    }

    private static ByteBuffer digits(long number) {
        return ByteBuffer.wrap(Long.toString(number).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "%s %d (key %d, sent at %d ms%s, %s)"
                .formatted(
                        tombstone ? "tombstone" : "record",
                        id,
                        key,
                        sentMs,
                        deliveryMs > 0 ? ", due at " + deliveryMs + " ms" : "",
                        transaction);
    }
}
