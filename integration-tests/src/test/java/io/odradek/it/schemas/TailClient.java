package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Reads a tail's server-sent events, as a browser does. */
final class TailClient implements AutoCloseable {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    record Event(String type, JsonObject data) {}

    private final HttpURLConnection connection;
    private final BufferedReader lines;
    private String lastId;

    /** @param lastId empty for a new tail */
    TailClient(RestClient proxy, String path, String lastId) throws IOException {
        this.lastId = lastId;
        connection = (HttpURLConnection) URI.create(proxy.url() + path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) WAIT_LIMIT.toMillis());
        connection.setRequestProperty("Accept", "text/event-stream");
        connection.setRequestProperty("Last-Event-ID", lastId);
        lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    }

    String lastId() {
        return lastId;
    }

    Event next() throws IOException {
        long start = System.nanoTime();
        Map<String, String> fields = new HashMap<>();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            assertTrue(System.nanoTime() - start < WAIT_LIMIT.toNanos(), "Only keep-alives arrived");
            if (line.isEmpty() && fields.containsKey("data")) {
                lastId = fields.getOrDefault("id", lastId);
                return new Event(
                        fields.getOrDefault("event", "message"),
                        JsonParser.parseString(fields.get("data")).getAsJsonObject());
            } else if (!line.isEmpty() && !line.startsWith(":")) {
                String[] field = line.split(": ", 2);
                fields.put(field[0], field[1]);
            }
        }
        throw new IOException("The tail ended");
    }

    /** The data of the next event other than a position, which must have this type. */
    JsonObject next(String type) throws IOException {
        Event event = next();
        while (event.type().equals("position") && !type.equals("position")) {
            event = next();
        }
        assertEquals(type, event.type(), event.toString());
        return event.data();
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
