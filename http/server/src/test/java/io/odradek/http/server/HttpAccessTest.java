package io.odradek.http.server;

import static io.odradek.common.http.Operation.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.common.http.Credentials;
import io.odradek.common.http.Permission;
import io.odradek.testing.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HttpAccessTest {
    private static final String[] ALICE = {"Authorization", TestSecurity.basic("alice", "alice-secret")};

    private final SampleApi api = new SampleApi();
    private final TestSecurity security = TestSecurity.secured();

    @AutoClose
    private final TestServer http = api.start(security, HttpLimits.DEFAULT);

    @Test
    void basicAndBearerCredentialsIdentifyTheCaller() {
        assertEquals("User:alice", http.get("/whoami", ALICE).text());
        assertEquals(
                "User:bob",
                http.get("/whoami", "Authorization", "bearer  bob-token").text());
        assertEquals(
                "User:zoë",
                http.get("/whoami", "Authorization", TestSecurity.basic("zoë", "zoë-secret"))
                        .text());
        String latin = Base64.getEncoder().encodeToString("zoë:zoë-secret".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(
                "User:zoë",
                http.get("/whoami", "Authorization", "Basic " + latin).text());
    }

    @Test
    void everyRequestOfAConnectionIsAuthenticated() {
        http.get("/whoami", ALICE).assertOk();
        for (String path : List.of("/whoami", "/nothing", "/tail")) {
            TestResponse response = http.get(path);
            response.assertError(401, "required");
            assertEquals("Basic realm=\"test\", Bearer", response.header("www-authenticate"));
        }
    }

    @Test
    void badCredentialsAreRefusedAndNeverRepeated() throws Exception {
        for (String header : List.of(
                "hunter2",
                "Basic hunter2!",
                "Basic aHVudGVyMg==",
                "Digest hunter2",
                "Bearer",
                "Bearer hunter2",
                TestSecurity.basic("a", "hunter2"))) {
            TestResponse response = http.get("/whoami", "Authorization", header);
            response.assertError(401);
            assertFalse(response.body().contains("hunter2"), response.body());
        }
        http.get("/whoami", ALICE[0], ALICE[1], "Authorization", "Bearer bob-token")
                .assertError(401, "more than one");
        Credentials parsed = AuthorizationHeader.parse(List.of(TestSecurity.basic("a", "hunter2:x")));
        assertEquals(new Credentials.Basic("a", "hunter2:x"), parsed);
        assertFalse((parsed + " " + new Credentials.Bearer("hunter2")).contains("hunter2"));
    }

    @Test
    void credentialsThatCannotBeCheckedYetAreARetriableError() {
        TestResponse response = http.get("/whoami", "Authorization", "Bearer early");
        response.assertError(503, "not loaded");
        assertEquals("2", response.header("retry-after"));
    }

    @Test
    void aDeniedRequestIsAuditedAndNotHandled() {
        security.allowOnly(Permission.onSubject(WRITE, "mine"));
        http.send("POST", "/names/theirs", "{}", ALICE)
                .assertError(40301, "User:alice is not authorized for WRITE on subject 'theirs'");
        assertEquals(0, api.writes.get());
        http.send("POST", "/names/mine", "{}", ALICE).assertOk();
        assertEquals(
                List.of(
                        new TestSecurity.Decision("User:alice", Permission.onSubject(WRITE, "theirs"), "write", false),
                        new TestSecurity.Decision("User:alice", Permission.onSubject(WRITE, "mine"), "write", true)),
                security.audit);
    }

    @Test
    void aFailingAuthorizerDeniesWithoutRevealingTheCause() {
        security.acls = _ -> {
            throw new IllegalStateException("expected by the test");
        };
        TestResponse response = http.send("POST", "/names/a", "{}", ALICE);
        response.assertError(500, "log");
        assertFalse(response.body().contains("expected by the test"));
        assertEquals(0, api.writes.get());
    }

    @Test
    void theReplyOfAHandlerThatForgetsToFilterIsDiscarded() {
        http.get("/unfiltered", ALICE).assertError(500);
    }

    @Test
    void aCallerOverItsQuotaIsToldWhenToRetry() {
        security.throttle = Duration.ofMillis(2500);
        TestResponse response = http.send("POST", "/names/a", "{}", ALICE);
        response.assertError(429, "2500 ms");
        assertEquals("3", response.header("retry-after"));
        assertEquals(0, api.writes.get());
    }

    @Test
    void requestsAreReportedWithTheirSizes() throws InterruptedException {
        http.send("POST", "/names/a", "{ }  ", ALICE).assertOk();
        Eventually.await("the report", () -> security.completed.size() == 1);
        http.get("/nothing", ALICE).assertError(404);
        assertEquals(
                List.of("write 200 5 2", "unknown 404 0 0"),
                security.completed.stream()
                        .map(r -> r.route() + " " + r.status() + " " + r.requestBytes() + " " + r.responseBytes())
                        .toList());
    }
}
