package io.odradek.log.azure;

import static io.odradek.log.io.ObjectStoreConformance.assertFails;
import static io.odradek.log.io.ObjectStoreConformance.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreSetting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Azure store against a scripted server, for responses that Azurite does not give. */
@Timeout(60)
final class AzureFaultsTest {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String endpoint = "http://127.0.0.1:" + server.getAddress().getPort() + "/" + TestStores.ACCOUNT;
    private final List<String> queries = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    AzureFaultsTest() throws IOException {}

    @AfterEach
    void stopServer() {
        finished.complete(null);
        server.stop(0);
    }

    private ObjectStore serve(boolean hierarchical, HttpHandler handler) {
        server.setExecutor(task -> Thread.ofVirtual().start(task));
        server.createContext("/", exchange -> {
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            exchange.getResponseHeaders().add("x-ms-request-id", "1");
            if (query.contains("restype=account")) {
                exchange.getResponseHeaders().add("x-ms-is-hns-enabled", Boolean.toString(hierarchical));
                reply(exchange, 200, "");
            } else {
                queries.add(query);
                handler.handle(exchange);
            }
        });
        server.start();
        return TestStores.open(endpoint, Map.of());
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private static void replyWithPage(HttpExchange exchange, String nextMarker, String... names) throws IOException {
        String blobs = Stream.of(names)
                .map(
                        "<Blob><Name>%s</Name><Properties><Content-Length>1</Content-Length></Properties></Blob>"
                                ::formatted)
                .collect(Collectors.joining());
        exchange.getResponseHeaders().add("Content-Type", "application/xml");
        reply(
                exchange,
                200,
                "<EnumerationResults><Blobs>%s</Blobs><NextMarker>%s</NextMarker></EnumerationResults>"
                        .formatted(blobs, nextMarker));
    }

    private static List<CompletableFuture<?>> eachRequest(ObjectStore store) {
        return List.of(
                store.put("a", text("a")),
                store.get("a", 1, 1),
                store.getAll("a", 100),
                store.list("", ""),
                store.listDirectories(""),
                store.delete(List.of("a")));
    }

    @Test
    void requestsNameThePinnedApiVersion() {
        List<String> versions = new CopyOnWriteArrayList<>();
        try (ObjectStore store = serve(false, exchange -> {
            versions.add(String.valueOf(exchange.getRequestHeaders().getFirst("x-ms-version")));
            reply(exchange, 202, "");
        })) {
            store.delete(List.of("a")).join();
        }
        assertEquals(List.of("2021-12-02"), versions);
    }

    @Test
    void aListingAsksForItsStartAndSkipsItAndEmptyPages() {
        try (ObjectStore store = serve(false, exchange -> {
            switch (queries.size()) {
                case 1 -> replyWithPage(exchange, "second", "t/b");
                case 2 -> replyWithPage(exchange, "third");
                default -> replyWithPage(exchange, "fourth", "t/c");
            }
        })) {
            assertEquals(
                    new ObjectStore.Page(List.of(new ObjectStore.Entry("t/c", 1)), true),
                    store.list("t/", "t/b").join());
        }
        assertEquals(3, queries.size(), queries::toString);
        assertTrue(
                queries.getFirst().contains("startFrom=t/b")
                        && queries.getLast().contains("marker=third"),
                queries::toString);
    }

    @Test
    void anAccountWithAHierarchicalNamespaceIsRefused() {
        try (ObjectStore store = serve(true, exchange -> reply(exchange, 201, ""))) {
            eachRequest(store).forEach(request -> assertFails(Kind.MISCONFIGURED, request));
        }
        assertEquals(List.of(), queries);
    }

    @Test
    void aBusyServerIsUnavailable() {
        try (ObjectStore store = serve(false, exchange -> {
            exchange.getResponseHeaders().add("x-ms-error-code", "ServerBusy");
            reply(exchange, 503, "");
        })) {
            eachRequest(store).forEach(request -> {
                String message = assertFails(Kind.UNAVAILABLE, request).toString();
                assertTrue(message.contains("503 ServerBusy"), message);
            });
        }
    }

    @Test
    void aWebServerIsNeverTakenForAnEmptyOrWorkingStore() {
        try (ObjectStore store = serve(false, exchange -> {
            exchange.getResponseHeaders().remove("x-ms-request-id");
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            reply(exchange, 200, "<html><body>Welcome</body></html>");
        })) {
            eachRequest(store).forEach(request -> assertFails(Kind.MISCONFIGURED, request));
        }
    }

    @Test
    void aBodyThatEndsEarlyIsNoDamageOfTheBlob() {
        try (ObjectStore store = serve(false, exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(new byte[10]);
            exchange.getResponseBody().flush();
            exchange.close();
        })) {
            assertFails(Kind.UNAVAILABLE, store.getAll("a", 100));
            assertFails(Kind.UNAVAILABLE, store.get("a", 0, 100));
        }
    }

    @Test
    void aServerThatHangsDoesNotKeepTheThread() {
        serve(false, _ -> finished.join()).close();
        try (var store = new AzureStore(TestStores.config(endpoint, Map.of(StoreSetting.REQUEST_TIMEOUT_MS, "1000")))) {
            assertTrue(assertThrows(
                            ObjectStoreException.class, () -> store.put("a", List.of(ByteBuffer.allocate(32 << 20))))
                    .isTimeout());
            assertTrue(assertThrows(ObjectStoreException.class, () -> store.getAll("a", 1))
                    .isTimeout());
        }
    }
}
