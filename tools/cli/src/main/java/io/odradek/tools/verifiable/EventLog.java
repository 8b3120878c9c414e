package io.odradek.tools.verifiable;

import io.odradek.tools.cli.Json;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the verifiable clients' events as JSON lines, each starting with its timestamp and name. Thread-safe: each
 * line is written atomically.
 *
 * @param clockMs epoch milliseconds
 */
record EventLog(PrintWriter out, LongSupplier clockMs) {

    /** Writes an event whose fields are given as alternating names and values. */
    void event(String name, @Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("timestamp", clockMs.getAsLong());
        fields.put("name", name);
        fields.putAll(Json.object(namesAndValues));
        out.println(Json.write(fields));
    }
}
