package io.odradek.broker.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.health.Probe;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Metrics and health over HTTP. Thread-safe. */
public final class HttpEndpoints implements HttpHandler {
    private final Supplier<PrometheusMeterRegistry> metrics;
    private final Function<Probe, List<String>> against;

    /** One scrape at a time bounds what they cost. */
    private final ReentrantLock scraping = new ReentrantLock();

    private @Nullable PrometheusMeterRegistry registry;

    /**
     * @param metrics asked once, at the first scrape: a node that nobody scrapes does not pay for them
     * @param against reasons why a probe fails; may block
     */
    public HttpEndpoints(Supplier<PrometheusMeterRegistry> metrics, Function<Probe, List<String>> against) {
        this.metrics = metrics;
        this.against = against;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.startsWith("/metrics")) {
            HttpPort.answer(exchange, 200, "text/plain; version=0.0.4; charset=utf-8", scrape());
            return;
        }
        for (Probe probe : Probe.values()) {
            if (path.equals(probe.path()) || (probe == Probe.READY && path.equals("/health"))) {
                List<String> reasons = against.apply(probe);
                // Programs compare the whole answer of /health/ready.
                boolean explained = probe != Probe.READY
                        || "verbose".equals(exchange.getRequestURI().getQuery());
                String why = explained
                        ? reasons.stream().map(reason -> reason + "\n").collect(Collectors.joining())
                        : "";
                HttpPort.answer(exchange, reasons.isEmpty() ? 200 : 503, probe.verdict(reasons.isEmpty()) + "\n" + why);
                return;
            }
        }
        HttpPort.answer(
                exchange,
                404,
                Stream.of(Probe.values())
                        .map(Probe::path)
                        .collect(Collectors.joining(", ", "There are /metrics, ", ".\n")));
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
