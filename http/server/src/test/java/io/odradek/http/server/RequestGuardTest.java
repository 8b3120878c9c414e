package io.odradek.http.server;

import static io.odradek.common.http.Operation.READ;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.ResourceType;
import io.odradek.testing.Eventually;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RequestGuardTest {
    private static final String ANNA = "Authorization: " + TestSecurity.basic("anna", "anna-secret");

    private final TestSecurity security = TestSecurity.secured();
    private final AtomicInteger openTails = new AtomicInteger();

    @AutoClose
    private final TestServer tails = new TestServer(
            new Router(
                    List.of(Route.of(
                                    "tail",
                                    "GET",
                                    "/tail",
                                    new Access.Required(READ, _ -> new Access.Resource(ResourceType.TOPIC, "t")))
                            .streaming()
                            .produces(List.of("text/event-stream"))
                            .to(_ -> new Reply(200, this::tail))),
                    "application/json"),
            security,
            TestServer.config(HttpLimits.DEFAULT));

    @Test
    void aStreamEndsWhenItsCredentialsAreRevoked() throws Exception {
        assertEndsTheTail(() -> security.valid = false);
    }

    @Test
    void aStreamEndsWhenItsPermissionIsRevokedAndTheDenialIsAudited() throws Exception {
        assertEndsTheTail(security::allowOnly);
        assertEquals(
                List.of(true, false),
                security.audit.stream().map(TestSecurity.Decision::allowed).toList());
    }

    @Test
    void anOpenStreamIsChargedAsItGoesAndPausesAboveItsQuota() throws IOException {
        try (TestServer http = new SampleApi().start(security, HttpLimits.DEFAULT);
                RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /lines HTTP/1.1", "Transfer-Encoding: chunked", ANNA);
            connection.write("6\r\nfirst\n\r\n");
            connection.readThrough("FIRST\n");
            assertEquals(List.of(6L, 6L), List.of(security.requestBytes.get(), security.responseBytes.get()));

            security.throttle = Duration.ofMillis(200);
            long start = System.nanoTime();
            connection.write("7\r\nsecond\n\r\n");
            connection.readThrough("SECOND\n");
            assertTrue(System.nanoTime() - start >= security.throttle.toNanos());
        }
    }

    @Test
    void aConnectionAboveTheLimitIsClosedAndOnlyAdmittedOnesAreReleased() throws Exception {
        security.maxConnections = 1;
        try (RawHttpConnection first = tails.connect()) {
            first.writeHead("GET /tail HTTP/1.1");
            assertEquals(401, first.readResponse().status());
            try (RawHttpConnection second = tails.connect()) {
                assertTrue(second.isClosedByServer());
            }
            assertEquals(1, security.connections.get());
        }
        Eventually.await("the connection to be released", () -> security.connections.get() == 0);
    }

    private void assertEndsTheTail(Runnable revocation) throws Exception {
        try (RawHttpConnection connection = tails.connect()) {
            connection.writeHead("GET /tail HTTP/1.1", ANNA);
            connection.readResponse().assertOk();
            Eventually.await("the stream to open", () -> openTails.get() == 1);
            revocation.run();
            Eventually.await("the stream to end", () -> openTails.get() == 0);
        }
    }

    private void tail(OutputStream events) throws IOException, InterruptedException {
        openTails.incrementAndGet();
        try {
            while (true) {
                events.write(":\n\n".getBytes(StandardCharsets.UTF_8));
                events.flush();
                Thread.sleep(20);
            }
        } finally {
            openTails.decrementAndGet();
        }
    }
}
