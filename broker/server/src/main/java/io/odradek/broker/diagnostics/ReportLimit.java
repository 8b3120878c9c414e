package io.odradek.broker.diagnostics;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Bounds the size of one report. Confined to one thread. */
final class ReportLimit {
    private static final int BYTES_MAX = 4 << 20;

    /** Below the protocol's limit for a string. */
    private static final int ENTRY_BYTES_MAX = 30_000;

    private int bytes;
    private boolean truncated;

    /** The entries that still fit. */
    <T extends Record> List<T> take(Stream<T> entries) {
        List<T> taken = new ArrayList<>();
        entries.forEach(entry -> {
            int size = bytes > BYTES_MAX ? Integer.MAX_VALUE : entry.toString().getBytes(StandardCharsets.UTF_8).length;
            if (size > ENTRY_BYTES_MAX) {
                truncated = true;
            } else {
                bytes += size;
                taken.add(entry);
            }
        });
        return taken;
    }

    boolean isTruncated() {
        return truncated;
    }
}
