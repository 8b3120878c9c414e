package io.odradek.http.server;

import static io.odradek.common.http.Operation.READ;
import static io.odradek.common.http.Operation.WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.common.http.ResourceType;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Routes that exercise the server. */
final class SampleApi {
    static final Access ANYONE = new Access.Authenticated();

    final AtomicInteger writes = new AtomicInteger();
    final AtomicInteger waiting = new AtomicInteger();
    final AtomicInteger openStreams = new AtomicInteger();
    final CountDownLatch release = new CountDownLatch(1);

    TestServer start(TestSecurity security, HttpLimits limits) {
        return new TestServer(router(), security, TestServer.config(limits));
    }

    Router router() {
        Access write = new Access.Required(
                WRITE, exchange -> new Access.Resource(ResourceType.SUBJECT, exchange.path("name")));
        return new Router(
                List.of(
                        Route.of("whoami", "GET", "/whoami", ANYONE)
                                .to(exchange -> Reply.text(exchange.caller().principal())),
                        Route.of("name", "GET", "/names/{name}", ANYONE)
                                .query("q")
                                .produces(List.of("application/vnd.test+json", "application/json"))
                                .to(exchange -> Reply.text(exchange.path("name")
                                        + exchange.query().text("q").orElse(""))),
                        Route.of("write", "POST", "/names/{name}", write)
                                .consumes(List.of("application/json"))
                                .to(this::write),
                        Route.of("wait", "POST", "/wait", ANYONE).to(this::waitForRelease),
                        Route.of("reserve", "GET", "/reserve/{bytes}", ANYONE).to(this::reserve),
                        Route.of("large", "GET", "/large", ANYONE)
                                .to(_ -> Reply.jsonArray(Collections.nCopies(100_000, 7), IntNode::valueOf)),
                        Route.of("failsLate", "GET", "/fails/{bytes}", ANYONE).to(SampleApi::failAfterBytes),
                        Route.of("unfiltered", "GET", "/unfiltered", new Access.Filtered(READ, ResourceType.SUBJECT))
                                .to(_ -> Reply.text("private")),
                        Route.of("lines", "POST", "/lines", ANYONE).streaming().to(SampleApi::upperCaseLines),
                        Route.of("tail", "GET", "/tail", ANYONE)
                                .streaming()
                                .produces(List.of("text/event-stream"))
                                .to(_ -> new Reply(200, this::tail))),
                "application/json");
    }

    private Reply write(Exchange exchange) throws IOException {
        ObjectNode json = Json.parseObject(exchange.body().text());
        writes.incrementAndGet();
        return Reply.json(json);
    }

    private Reply waitForRelease(Exchange exchange) throws IOException, InterruptedException {
        byte[] body = exchange.body().bytes();
        waiting.incrementAndGet();
        release.await();
        return Reply.text(Integer.toString(body.length));
    }

    private Reply reserve(Exchange exchange) {
        exchange.reserveForResponse(Long.parseLong(exchange.path("bytes")));
        return new Reply(200, _ -> {
            if (exchange.header("Slow").isPresent()) {
                waiting.incrementAndGet();
                release.await();
            }
        });
    }

    private static Reply failAfterBytes(Exchange exchange) {
        return new Reply(200, out -> {
            out.write(new byte[Integer.parseInt(exchange.path("bytes"))]);
            throw new HttpError(50001, "The store failed.");
        });
    }

    private static Reply upperCaseLines(Exchange exchange) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(exchange.body().stream(), UTF_8));
        return new Reply(200, out -> {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                out.write((line.toUpperCase(Locale.ROOT) + "\n").getBytes(UTF_8));
                out.flush();
            }
        });
    }

    private void tail(OutputStream events) throws IOException, InterruptedException {
        openStreams.incrementAndGet();
        try {
            events.write("data: one\n\n".getBytes(StandardCharsets.UTF_8));
            events.flush();
            while (!release.await(20, TimeUnit.MILLISECONDS)) {
                events.write(":\n\n".getBytes(StandardCharsets.UTF_8));
                events.flush();
            }
        } finally {
            openStreams.decrementAndGet();
        }
    }
}
