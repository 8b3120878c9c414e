package io.odradek.log.s3;

import static io.odradek.log.io.ObjectStoreConformance.assertFails;
import static io.odradek.log.io.ObjectStoreConformance.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.objectstore.runtime.RetryingStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the S3 store against scripted servers, for responses that MinIO does not give. */
@Timeout(60)
@SuppressWarnings("NullAway.Init") // createCertificate sets the static fields.
final class S3FaultsTest {
    private static SSLContext tls;
    private static Path pem;

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    @BeforeAll
    static void createCertificate(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("server.p12");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(
                List.of("-genkeypair -alias s -keyalg EC -dname CN=s -ext san=ip:127.0.0.1 -storepass secret -keystore"
                        .split(" ")));
        command.add(file.toString());
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        KeyStore keys = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, "secret".toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        pem = Files.writeString(
                directory.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\r\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("s").getEncoded())
                        + "\r\n-----END CERTIFICATE-----\r\n");
    }

    @AfterEach
    void stopServers() {
        finished.complete(null);
        servers.forEach(server -> server.stop(0));
    }

    private String serve(boolean secure, HttpHandler handler) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = secure ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        if (server instanceof HttpsServer https) {
            https.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.setExecutor(task -> Thread.ofPlatform().daemon().start(task));
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestHeaders());
            handler.handle(exchange);
        });
        server.start();
        servers.add(server);
        return (secure ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
        exchange.close();
    }

    private static void respondAsS3(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getResponseHeaders().add("ETag", "\"1\"");
        respond(exchange, status, body);
    }

    @Test
    void aServerThatStopsReadingDoesNotKeepTheThread() throws IOException {
        for (boolean secure : List.of(false, true)) {
            String endpoint = serve(secure, _ -> finished.join());
            var config = TestStores.config(
                    endpoint, Map.of(StoreSetting.REQUEST_TIMEOUT_MS, "2000", StoreSetting.TRUSTSTORE, pem.toString()));
            try (var store = new S3Store(config)) {
                var failure = assertTimeoutPreemptively(
                        Duration.ofSeconds(45),
                        () -> assertThrows(
                                ObjectStoreException.class,
                                () -> store.put("a", List.of(ByteBuffer.allocate(32 << 20)))));
                assertEquals(Kind.UNAVAILABLE, failure.kind());
            }
        }
    }

    @Test
    void sendsChecksumStorageClassAndEncryptionOnlyToATrustedServer() throws IOException {
        String endpoint = serve(true, exchange -> {
            exchange.getResponseHeaders().add("x-amz-server-side-encryption", "aws:kms");
            respondAsS3(exchange, 200, "");
        });
        try (ObjectStore untrusting = TestStores.open(endpoint, Map.of());
                ObjectStore store = TestStores.open(
                        endpoint,
                        Map.of(
                                StoreSetting.TRUSTSTORE, pem.toString(),
                                StoreSetting.KMS_KEY_ID, "alias/kafka",
                                StoreSetting.STORAGE_CLASS, "intelligent_tiering"))) {
            assertNames(StoreSetting.TRUSTSTORE, untrusting.put("a", text("a")));
            store.put("a", text("a")).join();
            store.put("b", text("b".repeat(100_000))).join();
        }
        assertEquals(
                List.of("null", "100-continue"),
                requests.stream().map(r -> String.valueOf(r.getFirst("Expect"))).toList());
        Map.of(
                        "Content-MD5", "DMF1ucDxtqgxw5niaXcmYQ==",
                        "x-amz-storage-class", "INTELLIGENT_TIERING",
                        "x-amz-server-side-encryption", "aws:kms",
                        "x-amz-server-side-encryption-aws-kms-key-id", "alias/kafka")
                .forEach(
                        (name, value) -> assertEquals(value, requests.getFirst().getFirst(name)));
        assertEquals("4waSgw==", new UploadBody(text("123456789")).crc32c());
    }

    @Test
    void onlyLargeObjectsWithRecordsGetAClassWithAMinimumCharge() throws IOException {
        String endpoint = serve(false, exchange -> respondAsS3(exchange, 200, ""));
        try (ObjectStore store = TestStores.open(endpoint, Map.of(StoreSetting.STORAGE_CLASS, "standard_ia"))) {
            String large = "x".repeat(128 << 10);
            store.put("t/0.data", text(large)).join();
            store.put("t/1.data", text(large.substring(1))).join();
            store.put("t/0.root", text("manifest")).join();
            store.put("backups/1/complete", text(large)).join();
        }
        assertEquals(
                List.of("STANDARD_IA", "null", "null", "null"),
                requests.stream()
                        .map(r -> String.valueOf(r.getFirst("x-amz-storage-class")))
                        .toList());
    }

    @Test
    void aRetryingStoreOutlastsThrottlingButNotARefusal() throws IOException {
        String endpoint = serve(false, exchange -> {
            if (exchange.getRequestURI().getPath().contains("denied")) {
                respond(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
            } else if (requests.size() <= 7) {
                respond(exchange, 503, "<Error><Code>SlowDown</Code></Error>");
            } else {
                respondAsS3(exchange, 200, "content");
            }
        });
        List<String> notices = new CopyOnWriteArrayList<>();
        try (var store =
                new RetryingStore(TestStores.open(endpoint, Map.of()), key -> key + ".witness", notices::add)) {
            assertEquals("content", UTF_8.decode(store.getAll("a", 100).join()).toString());
            assertEquals(1, notices.size(), notices::toString);
            assertTrue(notices.getFirst().contains("503 SlowDown"), notices::toString);

            requests.clear();
            assertThrows(CompletionException.class, store.getAll("denied", 100)::join);
            assertEquals(2, requests.size());
        }
    }

    @Test
    void anArchivedObjectIsUnreadableAndNamesItsKey() throws IOException {
        String endpoint =
                serve(false, exchange -> respond(exchange, 403, "<Error><Code>InvalidObjectState</Code></Error>"));
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            assertEquals(
                    "t/a",
                    assertFails(Kind.UNREADABLE, store.getAll("t/a", 100)).key());
        }
    }

    @Test
    void withoutBulkDeletionsARefusedObjectKeepsNoOther() throws IOException {
        List<String> deleted = new CopyOnWriteArrayList<>();
        String endpoint = serve(false, exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (exchange.getRequestMethod().equals("POST")) {
                respond(exchange, 501, "<Error><Code>NotImplemented</Code></Error>");
            } else if (path.endsWith("held")) {
                respond(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
            } else {
                deleted.add(path);
                respond(exchange, 204, "");
            }
        });
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            assertFails(Kind.MISCONFIGURED, store.delete(List.of("held", "other")));
        }
        assertEquals(List.of("/bucket/other"), deleted);
    }

    @Test
    void aServerThatIgnoresEncryptionIsMisconfigured() throws IOException {
        String endpoint = serve(false, exchange -> respondAsS3(exchange, 200, ""));
        try (ObjectStore store = TestStores.open(endpoint, Map.of(StoreSetting.ENCRYPTION, "AES256"))) {
            assertNames(StoreSetting.ENCRYPTION, store.put("a", text("a")));
        }
    }

    @Test
    void aWebServerIsNotMistakenForABucket() throws IOException {
        for (int status : List.of(200, 404)) {
            String endpoint = serve(false, exchange -> respond(exchange, status, "<html><p>Welcome</p></html>"));
            try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
                assertNames(StoreSetting.ENDPOINT, store.put("a", text("a")));
                assertNames(StoreSetting.ENDPOINT, store.getAll("a", 100));
                assertNames(StoreSetting.ENDPOINT, store.list("", ""));
            }
        }
    }

    @Test
    void aCutBodyAndAnIgnoredRangeAreNeverReturned() throws IOException {
        String endpoint = serve(false, exchange -> {
            exchange.getResponseHeaders().add("ETag", "\"1\"");
            exchange.sendResponseHeaders(200, 10);
            exchange.getResponseBody().write(new byte[5]);
            exchange.getResponseBody().flush();
            throw new IOException("cut");
        });
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            assertFails(Kind.UNAVAILABLE, store.getAll("a", 10));
            assertNames(StoreSetting.ENDPOINT, store.get("a", 1, 2));
        }
    }

    @Test
    void errorsInsideASuccessfulBulkDeletionFailIt() throws IOException {
        String error = "<Error><Key>b</Key><Code>AccessDenied</Code></Error>";
        String endpoint = serve(false, exchange -> {
            boolean bulk = exchange.getRequestMethod().equals("POST");
            respond(exchange, bulk ? 200 : 403, bulk ? "<DeleteResult>" + error + "</DeleteResult>" : error);
        });
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            assertNames(StoreSetting.ACCESS_KEY_ID, store.delete(List.of("a", "b")));
        }
    }

    @Test
    void deletesOneByOneWithoutBulkDeletion() throws IOException {
        List<String> deleted = new CopyOnWriteArrayList<>();
        String endpoint = serve(false, exchange -> {
            boolean single = exchange.getRequestMethod().equals("DELETE");
            if (single) {
                deleted.add(exchange.getRequestURI().getPath());
            }
            respond(exchange, single ? 204 : 501, single ? "" : "<Error><Code>NotImplemented</Code></Error>");
        });
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            store.delete(List.of("a", "b")).join();
        }
        assertEquals(List.of("/bucket/a", "/bucket/b"), deleted);
    }

    @Test
    void aListingContinuesPastPagesWithoutOurKeys() throws IOException {
        String first = "<IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>"
                + "<Contents><Key>not ours</Key><Size>1</Size></Contents>";
        String second = "<IsTruncated>false</IsTruncated><Contents><Key>ours</Key><Size>2</Size></Contents>";
        String endpoint = serve(
                false,
                e -> respond(
                        e,
                        200,
                        "<ListBucketResult>%s</ListBucketResult>".formatted(requests.size() == 1 ? first : second)));
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            assertEquals(
                    new ObjectStore.Page(List.of(new ObjectStore.Entry("ours", 2)), false),
                    store.list("", "").join());
        }
    }

    @Test
    void throttlingIsUnavailableAndRotatedCredentialsTakeEffect(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("credentials");
        String endpoint = serve(false, exchange -> respond(exchange, 503, "<Error><Code>SlowDown</Code></Error>"));
        try (ObjectStore store = TestStores.open(
                endpoint,
                Map.of(
                        StoreSetting.ACCESS_KEY_ID, "",
                        StoreSetting.SECRET_ACCESS_KEY, "",
                        StoreSetting.CREDENTIALS_FILE, file.toString()))) {
            assertNames(StoreSetting.CREDENTIALS_FILE, store.getAll("a", 1));
            Files.writeString(
                    file, "rsm.config.storage.aws.access.key.id=rotated\r\nrsm.config.storage.aws.secret.access.key=s");
            assertFails(Kind.UNAVAILABLE, store.getAll("a", 1));
        }
        assertTrue(String.valueOf(requests.getLast().getFirst("Authorization")).contains("Credential=rotated/"));
    }

    private static void assertNames(StoreSetting setting, CompletableFuture<?> request) {
        String message = assertFails(Kind.MISCONFIGURED, request).toString();
        assertTrue(message.contains(setting.key()), message);
    }
}
