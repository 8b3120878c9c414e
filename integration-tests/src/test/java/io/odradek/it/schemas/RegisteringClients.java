package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that register schemas on their own node, or on the next after a failure, and read each one from every node as soon as it is acknowledged. They
 * share subjects, and some schemas, so that they compete for version numbers and ids.
 */
final class RegisteringClients {
    private static final int SUBJECTS = 7;
    private static final long RETRY_NANOS = 50_000_000;

    /** How long a client waits for a read, because the node may be paused. A later response is still checked. */
    private static final Duration READ_WAIT = Duration.ofMillis(100);

    private record Registration(String subject, String name, int id) {}

    private final List<RestClient> nodes;
    private final List<Thread> clients = new ArrayList<>();
    private final Queue<Thread> readers = new ConcurrentLinkedQueue<>();
    private final Map<Registration, Boolean> acknowledged = new ConcurrentHashMap<>();
    private final Queue<String> anomalies = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    RegisteringClients(List<RestClient> nodes, int count) {
        this.nodes = nodes;
        for (int i = 0; i < count; i++) {
            int client = i;
            clients.add(start(() -> run(client)));
        }
    }

    private Thread start(Runnable task) {
        return Thread.ofVirtual()
                .uncaughtExceptionHandler((_, failure) -> anomalies.add(failure.toString()))
                .start(task);
    }

    private void run(int client) {
        SplittableRandom random = new SplittableRandom(client);
        for (int n = 0; !stopped; n++) {
            String subject = "s" + random.nextInt(SUBJECTS);
            String name = n % 4 == 3 ? "shared" + n : "client" + client + "n" + n;
            Optional<Integer> id = Optional.empty();
            for (int node = client; id.isEmpty() && !stopped; node++) {
                LockSupport.parkNanos(node == client ? 0 : RETRY_NANOS);
                id = register(nodes.get(node % nodes.size()), subject, name);
            }
            if (id.isPresent()) {
                Registration registration = new Registration(subject, name, id.get());
                acknowledged.put(registration, true);
                readEverywhere(registration, n % 2 == 0);
            }
        }
    }

    /** Empty if the outcome is unknown. All schemas are compatible, because they differ only in a doc. */
    static Optional<Integer> register(RestClient node, String subject, String name) {
        return call(node, "POST", "/subjects/" + subject + "/versions", name)
                .map(response -> response.ok().getAsJsonObject().get("id").getAsInt());
    }

    /** Empty if the node is unavailable, which is the only excuse for not knowing an acknowledged schema. */
    private static Optional<RestClient.Response> call(RestClient node, String method, String path, String name) {
        JsonObject body = new JsonObject();
        body.addProperty("schema", schema(name));
        try {
            return Optional.of(node.send(method, path, method.equals("GET") ? null : body.toString()))
                    .filter(response -> response.status() < 500);
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static String schema(String name) {
        return "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + name + "\",\"fields\":[]}";
    }

    private void readEverywhere(Registration expected, boolean byId) {
        List<Thread> started = nodes.stream()
                .map(node -> start(() -> read(node, expected, byId)))
                .toList();
        readers.addAll(started);
        try {
            for (Thread reader : started) {
                var _ = reader.join(READ_WAIT);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void read(RestClient node, Registration expected, boolean byId) {
        Optional<RestClient.Response> response = byId
                ? call(node, "GET", "/schemas/ids/" + expected.id, expected.name)
                : call(node, "POST", "/subjects/" + expected.subject, expected.name);
        response.ifPresent(found -> {
            assertEquals(200, found.status(), () -> node.url() + " does not know " + expected + ": " + found);
            JsonObject body = found.json().getAsJsonObject();
            assertEquals(schema(expected.name), body.get("schema").getAsString(), expected::toString);
            assertTrue(byId || body.get("id").getAsInt() == expected.id, () -> expected + " is now " + found);
        });
    }

    int acknowledged() {
        return acknowledged.size();
    }

    List<String> anomalies() {
        return anomalies.stream().limit(10).toList();
    }

    void stop() throws InterruptedException {
        stopped = true;
        for (Thread client : clients) {
            client.join();
        }
        for (Thread reader : readers) {
            reader.join();
        }
    }

    /**
     * Checks that the node has every acknowledged schema, that ids and schemas correspond one to one, and that each
     * subject's versions are distinct and without gaps. Returns the ids by subject and version.
     */
    Map<String, Integer> verify(RestClient node) {
        Map<String, Integer> byVersion = new TreeMap<>();
        Map<String, Integer> bySubjectAndSchema = new HashMap<>();
        Map<Integer, String> schemas = new HashMap<>();
        Map<String, Integer> ids = new HashMap<>();
        for (int i = 0; i < SUBJECTS; i++) {
            String subject = "s" + i;
            int version = 0;
            for (JsonElement element : node.get("/schemas?subjectPrefix=" + subject + "&limit=100000")
                    .ok()
                    .getAsJsonArray()) {
                JsonObject stored = element.getAsJsonObject();
                int id = stored.get("id").getAsInt();
                String schema = stored.get("schema").getAsString();
                assertEquals(++version, stored.get("version").getAsInt(), stored::toString);
                assertEquals(schema, schemas.computeIfAbsent(id, _ -> schema), "One id has two schemas");
                assertEquals(id, ids.computeIfAbsent(schema, _ -> id), "One schema has two ids");
                assertEquals(null, bySubjectAndSchema.put(subject + schema, id), "A retry was stored twice");
                byVersion.put(subject + "/" + version, id);
            }
        }
        for (Registration expected : acknowledged.keySet()) {
            assertEquals(
                    expected.id, bySubjectAndSchema.get(expected.subject + schema(expected.name)), expected::toString);
        }
        return byVersion;
    }
}
