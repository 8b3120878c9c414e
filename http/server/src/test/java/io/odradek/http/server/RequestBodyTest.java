package io.odradek.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private static final int LIMIT = 400_000;
    private static final String BODY = "{\"a\":\"é\"}";

    private final SampleApi api = new SampleApi();

    @AutoClose
    private final TestServer http = api.start(TestSecurity.open(), HttpLimits.DEFAULT.withBodyBytes(LIMIT, LIMIT));

    @Test
    void byteOrderMarksAndDeclaredCharsetsAreHonoured() {
        String marked = (char) 0xFEFF + BODY + "\r\n";
        for (var charset : List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertEquals(
                    BODY,
                    post(marked.getBytes(charset), "Content-Type", "application/json; charset=latin1")
                            .text(),
                    charset.name());
        }
        byte[] latin = BODY.getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(
                BODY,
                post(latin, "Content-Type", "Application/JSON ; Charset=\"iso-8859-1\"")
                        .text());
        post(latin).assertError(400, "not valid UTF-8 at byte 6");
        post(latin, "Content-Type", "application/json;charset=what?").assertError(415, "what?");
    }

    @Test
    void curlsDefaultContentTypeIsNamed() {
        post(BODY.getBytes(UTF_8), "Content-Type", "application/x-www-form-urlencoded")
                .assertError(415, "curl's default, is not supported. Send the header 'Content-Type: application/json'");
        assertEquals(0, api.writes.get());
    }

    @Test
    void gzipIsAcceptedWithinTheLimit() throws IOException {
        assertEquals(BODY, post(gzip(padded(LIMIT)), "Content-Encoding", "GZIP").text());
        post(gzip(padded(LIMIT + 1)), "Content-Encoding", "gzip").assertError(413, "after decompression");
    }

    @Test
    void aWrongEncodingIsNamed() throws IOException {
        byte[] compressed = gzip(padded(100));
        post(compressed).assertError(400, "'Content-Encoding: gzip'");
        post(padded(100), "Content-Encoding", "gzip").assertError(400, "not valid gzip");
        post(Arrays.copyOf(compressed, compressed.length - 9), "Content-Encoding", "gzip")
                .assertError(400, "not valid gzip");
        post(compressed, "Content-Encoding", "br").assertError(415, "'br'");
    }

    @Test
    void emptyGzipMembersDoNotOverflowTheStack() throws IOException {
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        byte[] empty = gzip(new byte[0]);
        while (members.size() < LIMIT - 100) {
            members.write(empty);
        }
        post(members.toByteArray(), "Content-Encoding", "gzip").assertError(400);
    }

    @Test
    void theLimitAppliesWithAndWithoutADeclaredLength() {
        post(padded(LIMIT + 1)).assertError(413, LIMIT + " bytes");
        http.send(
                        "POST",
                        "/names/a",
                        HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(padded(LIMIT + 1))))
                .assertError(413, LIMIT + " bytes");
        assertEquals(BODY, post(padded(LIMIT)).text(), "the refused bodies' memory is free again");
    }

    @Test
    void aClientThatSendsItsWholeBodyFirstStillSeesTheRefusal() throws IOException {
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /names/a HTTP/1.1", "Content-Length: 20000000");
            connection.write(" ".repeat(20_000_000));
            TestResponse response = connection.readResponse();
            response.assertError(413);
            assertEquals("close", response.header("connection"));
        }
    }

    @Test
    void aBodyIsRequestedOnlyIfItWillBeRead() throws IOException {
        http.raw("POST /names/a HTTP/1.1", "Expect: 100-continue", "Content-Length: 9999999999")
                .assertError(413);
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /names/a HTTP/1.1", "Expect: 100-continue", "Content-Length: 2");
            assertEquals(100, connection.readResponse().status());
            connection.write("{}");
            assertEquals("{}", connection.readResponse().text());
        }
    }

    @Test
    void anIncompleteBodyIsNeverHandled() throws IOException {
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /names/a HTTP/1.1", "Content-Length: 10");
            connection.write("{}");
            connection.endOutput();
            connection.readResponse().assertError(400, "incomplete");
        }
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /names/a HTTP/1.1", "Transfer-Encoding: chunked");
            connection.write("2\r\n{}\r\nzz\r\n");
            connection.readResponse().assertError(400);
        }
        assertEquals(0, api.writes.get());
    }

    @Test
    void anErrorAfterTheBodyWasReadKeepsTheConnection() throws IOException {
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /names/a HTTP/1.1", "Content-Length: 2");
            connection.write("[]");
            connection.readResponse().assertError(400);
            connection.writeHead("GET /names/a HTTP/1.1");
            assertEquals("a", connection.readResponse().text());
        }
    }

    @Test
    void invalidJsonIsExplainedWithoutQuotingIt() {
        Map<String, String> cases = Map.of(
                "",
                "is empty",
                "[]",
                "must be a JSON object",
                "{\"a\":",
                "ends too early",
                "{\"a\":1,\"a\":2}",
                "appears twice",
                "{} {}",
                "more text follows",
                "{\"a\":\"x\ny\"}",
                "must be escaped",
                "{\n\"a\":hunter2}",
                "line 2",
                "{\"a\":[\"\\ud800\"]}",
                "unpaired surrogate",
                "{\"a\":" + "[".repeat(100_000),
                "64 levels",
                "{\"a\":[" + "0,".repeat(100_000) + "0]}",
                "100000 tokens");
        cases.forEach((body, cause) -> {
            TestResponse response = post(body.getBytes(UTF_8));
            response.assertError(400, cause);
            assertFalse(response.body().contains("hunter2"));
        });
    }

    private TestResponse post(byte[] body, String... headers) {
        return http.send("POST", "/names/a", body, headers);
    }

    private static byte[] padded(int bytes) {
        return (BODY + " ".repeat(bytes - BODY.getBytes(UTF_8).length)).getBytes(UTF_8);
    }

    private static byte[] gzip(byte[] data) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(data);
        }
        return out.toByteArray();
    }

    @Test
    void noMediaTypeCausesAServerError() {
        byte[] body = BODY.getBytes(UTF_8);
        assertEquals(
                BODY,
                post(body, "Content-Type", "application/json; charset = utf-8", "Accept", "*/*; q = 0.5")
                        .text());
        List<String> parts =
                List.of("application/json", "*/*", ";", ",", " ", "=", "\"", "\\", "q", "charset", "utf-8", "0.5");
        var random = new Random(1);
        for (int i = 0; i < 600; i++) {
            String value = String.join(
                    "",
                    random.ints(1 + i % 7, 0, parts.size()).mapToObj(parts::get).toList());
            String header = i % 2 == 0 ? "Accept" : "Content-Type";
            assertTrue(
                    post(body, header, i % 4 < 2 ? value : "application/json;" + value)
                                    .status()
                            < 500,
                    header + ": " + value);
        }
    }
}
