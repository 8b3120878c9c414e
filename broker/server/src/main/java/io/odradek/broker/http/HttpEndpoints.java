package io.odradek.broker.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.health.HealthCheck;
import io.odradek.common.http.ScraperGuard;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves {@code /metrics} and the {@code /health} routes over HTTP. Thread-safe. */
public final class HttpEndpoints implements HttpHandler {
    private final Supplier<PrometheusMeterRegistry> metrics;
    private final Function<HealthCheck, List<String>> problems;
    private final ScraperGuard guard;

    /** Allows one scrape at a time, which bounds the cost of scraping. */
    private final ReentrantLock scraping = new ReentrantLock();

    private @Nullable PrometheusMeterRegistry registry;

    /**
     * @param metrics called once, at the first scrape, so that a node that is never scraped does not pay for
     *     metrics
     * @param problems returns the reasons why a check fails; may block
     * @param guard decides who sees the metrics and those reasons, which name partitions. Everyone sees a check's status.
     */
    public HttpEndpoints(
            Supplier<PrometheusMeterRegistry> metrics,
            Function<HealthCheck, List<String>> problems,
            ScraperGuard guard) {
        this.guard = guard;
        this.metrics = metrics;
        this.problems = problems;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean admitted = guard.admits(
                exchange.getRemoteAddress().getAddress(),
                exchange.getLocalAddress().getAddress(),
                exchange.getRequestHeaders().getFirst("Host"),
                exchange.getRequestHeaders().getFirst("Authorization"));
        if (path.startsWith("/metrics")) {
            if (admitted) {
                HttpListener.respond(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", scrape());
            } else {
                HttpListener.respond(exchange, 403, ScraperGuard.REFUSAL);
            }
            return;
        }
        for (HealthCheck check : HealthCheck.values()) {
            if (path.equals(check.path()) || (check == HealthCheck.READY && path.equals("/health"))) {
                List<String> reasons = problems.apply(check);
                // Programs compare the whole response body of /health/ready.
                boolean verbose = check != HealthCheck.READY
                        || "verbose".equals(exchange.getRequestURI().getQuery());
                String details = verbose && admitted
                        ? reasons.stream().map(reason -> reason + "\n").collect(Collectors.joining())
                        : "";
                HttpListener.respond(
                        exchange, reasons.isEmpty() ? 200 : 503, check.statusText(reasons.isEmpty()) + "\n" + details);
                return;
            }
        }
        HttpListener.respond(
                exchange,
                404,
                Stream.of(HealthCheck.values())
                        .map(HealthCheck::path)
                        .collect(Collectors.joining(", ", "Not found. Available routes: /metrics, ", ".\n")));
    }

    private String scrape() {
        scraping.lock();
        try {
            if (registry == null) {
                registry = metrics.get();
            }
            return registry.scrape();
        } finally {
            scraping.unlock();
        }
    }
}
