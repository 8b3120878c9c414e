package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.cli.Json;
import io.odradek.tools.console.GroupRecordJson;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the keys and values of a coordinator's internal topic as JSON. */
record CoordinatorText(Reader reader) implements PayloadText {
    /** Of {@code __consumer_offsets}. */
    static final CoordinatorText GROUPS = new CoordinatorText(CoordinatorRecord::readGroup);

    /** Of {@code __share_group_state}. */
    static final CoordinatorText SHARES = new CoordinatorText(CoordinatorRecord::readShare);

    interface Reader {
        Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value);
    }

    @Override
    public String of(LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null) {
            return " (no key: not written by a group coordinator)";
        }
        try {
            Optional<CoordinatorRecord> read = reader.read(key.duplicate(), copy(record.value()));
            return read.map(CoordinatorText::text)
                    .orElseGet(() -> " key: Unknown record type %d at offset %d, skipping."
                            .formatted(key.getShort(key.position()), record.offset()));
        } catch (MalformedMessageException e) {
            return " (not readable: %s)".formatted(e.getMessage());
        }
    }

    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : bytes.duplicate();
    }

    private static String text(CoordinatorRecord record) {
        CoordinatorValue value = record.value();
        String key = Json.write(
                Json.object("type", String.valueOf(record.key().type()), "data", GroupRecordJson.key(record.key())));
        String payload = value == null
                ? "<DELETE>"
                : Json.write(Json.object(
                        "version",
                        String.valueOf(record.version()),
                        "data",
                        CoordinatorJson.value(value, record.version())));
        return " key: " + key + " payload: " + payload;
    }
}
