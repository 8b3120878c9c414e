package io.odradek.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.testing.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StreamingTest {
    private final SampleApi api = new SampleApi();

    @AutoClose
    private final TestServer http = api.start(
            TestSecurity.open(), HttpLimits.DEFAULT.withConcurrency(10, 1, 1).withBodyBytes(4, 4));

    @Test
    void aLongListIsSentInChunks() {
        TestResponse response = http.get("/large");
        assertEquals(100_000, response.json().size());
        assertEquals("chunked", response.header("transfer-encoding"));
    }

    @Test
    void aFailureBeforeTheFirstChunkReplacesTheBodyAndALaterOneBreaksIt() {
        http.get("/fails/1000").assertError(50001, "The store failed.");
        assertThrows(UncheckedIOException.class, () -> http.get("/fails/200000"));
    }

    @Test
    void eachPartOfAStreamedBodyIsAnsweredBeforeTheNextIsSent() throws IOException {
        try (RawHttpConnection connection = http.connect()) {
            connection.writeHead("POST /lines HTTP/1.1", "Transfer-Encoding: chunked");
            connection.write("6\r\nfirst\n\r\n");
            TestResponse head = connection.readResponse();
            assertEquals("chunked", head.header("transfer-encoding"));
            assertEquals("6\r\nFIRST\n", connection.readThrough("FIRST\n"));
            connection.write("7\r\nsecond\n\r\n0\r\n\r\n");
            assertEquals("\r\n7\r\nSECOND\n\r\n0\r\n\r\n", connection.readThrough("0\r\n\r\n"));
        }
    }

    @Test
    void eventsArriveWhileTheStreamIsOpenAndTheirDataCannotForgeAField() throws Exception {
        HttpResponse<Stream<String>> response = http.client.send(
                HttpRequest.newBuilder(http.uri("/tail")).build(), HttpResponse.BodyHandlers.ofLines());
        assertEquals(Optional.of("text/event-stream"), response.headers().firstValue("Content-Type"));
        try (Stream<String> lines = response.body()) {
            assertEquals(List.of("data: one", "", ":"), lines.limit(3).toList());
        }
    }

    @Test
    void streamsHaveALimitOfTheirOwnAndEndWhenTheClientLeaves() throws Exception {
        try (RawHttpConnection tail = http.connect()) {
            tail.writeHead("GET /tail HTTP/1.1");
            tail.readResponse().assertOk();
            http.get("/tail").assertError(503, "1 open streams");
            http.get("/whoami").assertOk();
            Eventually.await("the stream to start", () -> api.openStreams.get() == 1);
        }
        Eventually.await("the stream to end", () -> api.openStreams.get() == 0);
    }

    @Test
    void closingTheServerEndsItsStreams() throws Exception {
        try (RawHttpConnection tail = http.connect()) {
            tail.writeHead("GET /tail HTTP/1.1");
            Eventually.await("the stream to start", () -> api.openStreams.get() == 1);
            http.server.close();
            assertEquals(0, api.openStreams.get());
        }
    }
}
