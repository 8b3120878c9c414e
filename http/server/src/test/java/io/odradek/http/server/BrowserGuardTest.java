package io.odradek.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BrowserGuardTest {
    private final SampleApi api = new SampleApi();

    @AutoClose
    private final TestServer http = new TestServer(
            api.router(),
            TestSecurity.open(),
            new ListenerConfig(
                    "test-http",
                    TestServer.loopback(0),
                    null,
                    HttpLimits.DEFAULT,
                    Set.of(" Registry.test"),
                    Set.of("https://UI.test/")));

    @Test
    void aPageCannotWriteEvenWithARequestThatNeedsNoPreflight() {
        for (String origin : List.of(
                "https://page.test",
                "null",
                "http://localhost:3000",
                "https://ui.test.page.test",
                http.uri("").toString())) {
            http.send("POST", "/names/a", "{}", "Origin", origin).assertError(403, "is not trusted");
        }
        assertEquals(0, api.writes.get());
        http.send("POST", "/names/a", "{}", "Origin", "https://ui.test").assertOk();
    }

    @Test
    void aPreflightIsNeverGranted() {
        for (String origin : List.of("https://page.test", "https://ui.test")) {
            TestResponse response =
                    http.send("OPTIONS", "/names/a", "", "Origin", origin, "Access-Control-Request-Method", "POST");
            assertTrue(response.status() >= 400);
            assertEquals("", response.header("access-control-allow-origin"));
        }
    }

    @Test
    void aPageCannotEmbedAResponseButMayLinkToIt() {
        http.get("/whoami", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "image")
                .assertError(403, "web pages");
        http.get("/whoami", "Sec-Fetch-Site", "same-site", "Sec-Fetch-Dest", "iframe")
                .assertError(403, "web pages");
        http.get("/whoami", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "document")
                .assertOk();
        http.get("/whoami", "Sec-Fetch-Mode", "cors").assertOk(); // Node's fetch
    }

    @Test
    void aReboundNameCannotReachAnUnsecuredLoopbackServer() throws IOException {
        for (String host : List.of("page.test:8081", "localhost.page.test", "127.0.0.1.page.test", "notlocalhost")) {
            http.raw("GET /whoami HTTP/1.1", "Host: " + host).assertError(403, "DNS rebinding");
        }
        for (String host : List.of(
                "localhost",
                "LOCALHOST.:8081",
                "a.localhost:1",
                "127.0.0.1:8081",
                "[::1]:8081",
                "[::1]",
                "registry.test:80")) {
            http.raw("GET /whoami HTTP/1.1", "Host: " + host).assertOk();
        }
    }

    @Test
    void aServerOnAllAddressesAlsoAcceptsTheNamesOfContainersAndServicesButNoPublicOne() throws IOException {
        var config = new ListenerConfig(
                "test-http", new InetSocketAddress(0), null, HttpLimits.DEFAULT, Set.of("registry.test"), Set.of());
        try (var open = new TestServer(api.router(), TestSecurity.open(), config)) {
            for (String host : List.of("page.test:8081", "kafka.dev", "a.svc.page.test", "a.xn--p1ai", "page.test.")) {
                open.raw("GET /whoami HTTP/1.1", "Host: " + host).assertError(403, "DNS rebinding");
            }
            for (String host : List.of(
                    "registry.test",
                    "10.0.0.1:8081",
                    "schema-registry:8081",
                    "kafka.shop_default",
                    "kafka.team-a",
                    "kafka.default",
                    "kafka.dev.svc",
                    "kafka-0.kafka-nodes.dev.svc.cluster.local.:8081",
                    "host.docker.internal")) {
                open.raw("GET /whoami HTTP/1.1", "Host: " + host).assertOk();
            }
        }
    }

    @Test
    void aSecuredServerAcceptsAnyHostButNoForeignPage() throws IOException {
        try (TestServer secured = api.start(TestSecurity.secured(), HttpLimits.DEFAULT)) {
            String login = "Authorization: Bearer bob-token";
            secured.raw("GET /whoami HTTP/1.1", "Host: proxy.test", login).assertOk();
            secured.raw("POST /names/a HTTP/1.1", "Origin: https://page.test", login)
                    .assertError(403, "is not trusted");
        }
    }

    @Test
    void anUnsecuredServerIgnoresAnAuthorizationHeaderThatItCannotParse() {
        assertEquals(
                "User:ANONYMOUS", http.get("/whoami", "Authorization", "Basic").text());
    }
}
