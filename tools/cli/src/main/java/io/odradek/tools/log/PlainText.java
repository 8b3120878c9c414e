package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Formats keys and values as UTF-8 text. */
record PlainText() implements PayloadText {

    @Override
    public String of(LogRecord record) {
        return labelled(" key: ", record.key()) + labelled(" payload: ", record.value());
    }

    private static String labelled(String label, @Nullable ByteBuffer bytes) {
        return bytes == null ? "" : label + StandardCharsets.UTF_8.decode(bytes.duplicate());
    }
}
