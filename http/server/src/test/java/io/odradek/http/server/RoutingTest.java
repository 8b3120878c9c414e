package io.odradek.http.server;

import static io.odradek.common.http.Operation.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.ResourceType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RoutingTest {
    @AutoClose
    private final TestServer http = new SampleApi().start(TestSecurity.open(), HttpLimits.DEFAULT);

    @Test
    void aSegmentIsDecodedOnceAndNeverNormalized() throws IOException {
        Map<String, String> cases = Map.of(
                "a%2Fb",
                "a/b",
                "a%252Fb",
                "a%2Fb",
                "a+b%20c",
                "a+b c",
                "a;b=c",
                "a;b=c",
                "%2E%2E",
                "..",
                "%C3%A9%F0%9F%98%80",
                "é😀",
                "é",
                "é",
                "a%5Cb",
                "a\\b",
                "..%2F..%2F..%2Fx",
                "../../../x",
                ":.c:s%3F%23",
                ":.c:s?#");
        for (Map.Entry<String, String> name : cases.entrySet()) {
            assertEquals(
                    name.getValue(),
                    http.raw("GET /names/" + name.getKey() + " HTTP/1.1").text(),
                    name.getKey());
        }
    }

    @Test
    void extraSlashesAreIgnoredOnlyAtTheEnds() {
        assertEquals("a", http.get("//names/a/").text());
        http.get("/names//a").assertError(404);
        http.get("/names/").assertError(404);
    }

    @Test
    void aQueryIsDecodedAndConflictingValuesAreRefused() throws IOException {
        assertEquals("a b&c=", http.get("/names/a?&&q=+b%26c=&other").text());
        assertEquals("a1", http.get("/names/a?q=1&q=1").text());
        http.get("/names/a?q=1&q=2").assertError(400, "different values");
        http.raw("GET /names/a?q=100% HTTP/1.1").assertError(400, "%25");
        http.get("/names/a?q=%FF").assertError(400, "UTF-8");
    }

    @Test
    void anUnknownPathOrMethodHasAnErrorBodyWhateverTheClientAccepts() {
        for (String method : List.of("GET", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE")) {
            http.send(method, "/nothing", "", "Accept", "text/html").assertError(404, "/nothing");
        }
        TestResponse response = http.send("DELETE", "/names/a", "");
        response.assertError(405, "GET, POST");
        assertEquals("GET, POST", response.header("allow"));
    }

    @Test
    void jettysOwnErrorsHaveAnErrorBody() throws IOException {
        for (String target : List.of(
                "/names/%zz", "/names/100%", "/names/%FF", "/names/%00", "/names/%u0041", "/../..", "/names/a b")) {
            TestResponse response = http.raw("PUT " + target + " HTTP/1.1");
            assertTrue(response.status() == 400 || response.status() == 505, target + ": " + response);
            response.assertError(response.status());
        }
        http.raw("GET /" + "a".repeat(33_000) + " HTTP/1.1").assertError(414, "32768 bytes");
        http.raw("GET /whoami HTTP/1.1", "X: " + "a".repeat(33_000)).assertError(431, "32768 bytes");
        http.raw("GET /whoami HTTP/9.9").assertError(505);
        http.raw("POST /names/a HTTP/1.1", "Content-Length: x").assertError(400);
        http.raw("POST /names/a HTTP/1.1", "Content-Length: 1", "Transfer-Encoding: chunked")
                .assertError(400);
        http.raw("POST /names/a HTTP/1.1", "Expect: nothing").assertError(417);
        http.raw("GET /whoami HTTP/1.1", "Host: a", "Host: b").assertError(400);
        http.raw("OPTIONS * HTTP/1.1").assertError(404);
    }

    @Test
    void theResponseHasTheTypeThatTheClientPrefers() {
        Map<String, String> cases = Map.of(
                "*/*", "application/vnd.test+json",
                "*; q=.2", "application/vnd.test+json",
                "Application/JSON; charset=utf-8", "application/json",
                "application/json, text/plain, */*", "application/json",
                "application/json;q=0.5, application/*", "application/vnd.test+json",
                "application/vnd.test+json;q=0, */*", "application/json",
                ",;,application/json;q=NaN", "application/json");
        cases.forEach((accept, type) ->
                assertEquals(type, http.get("/names/a", "Accept", accept).header("content-type"), accept));
        http.get("/names/a", "Accept", "text/html").assertError(406, "application/json");
    }

    @Test
    void aShortResponseHasALengthAndNamesNoServer() {
        TestResponse response = http.get("/names/abc");
        assertEquals("3", response.header("content-length"));
        assertEquals("nosniff", response.header("x-content-type-options"));
        assertEquals("", response.header("server"));
        assertEquals("", http.send("HEAD", "/names/abc", "").text());
    }

    @Test
    void ambiguousOrUnauthorizedRoutesCannotBeDeclared() {
        Route first = Route.of("a", "GET", "/x/{a}", SampleApi.ANYONE).to(_ -> Reply.noContent());
        Route second = Route.of("b", "GET", "/x/{b}/", SampleApi.ANYONE).to(_ -> Reply.noContent());
        assertThrows(IllegalArgumentException.class, () -> new Router(List.of(first, second), "application/json"));
        Route.Builder filteredWrite = Route.of("c", "POST", "/x", new Access.Filtered(WRITE, ResourceType.SUBJECT));
        assertThrows(IllegalArgumentException.class, () -> filteredWrite.to(_ -> Reply.noContent()));
    }
}
