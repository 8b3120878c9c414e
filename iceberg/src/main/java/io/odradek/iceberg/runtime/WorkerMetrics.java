package io.odradek.iceberg.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.common.http.ScraperGuard;
import io.odradek.config.HostPort;
import io.odradek.iceberg.upsert.KeyIndex;
import io.odradek.iceberg.write.CommitSummary;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The worker's metrics, and the listener that serves them and its health. Thread-safe. */
final class WorkerMetrics implements AutoCloseable {
    private static final long STALLED_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private volatile long aliveNanos = System.nanoTime();
    private @Nullable HttpServer server;

    WorkerMetrics(KeyIndex keys) {
        new JvmMemoryMetrics().bindTo(registry);
        Gauge.builder("odradek.iceberg.key.index.bytes", keys::bytes)
                .description("Heap of the cached keys of tables with upserts")
                .register(registry);
    }

    /** Those of the partitions that the worker has of one table. */
    final class OfTable implements AutoCloseable {
        private final String table;
        private final List<Meter> meters = new ArrayList<>();
        private final Counter records;
        private final Counter invalidRecords;
        private final Counter commits;
        private final Counter failures;
        private volatile long lagMs;
        private volatile boolean isFailing;
        private volatile boolean isStopped;

        private OfTable(String table) {
            this.table = table;
            records = counter("records", "Committed records, including the invalid ones");
            invalidRecords = counter("invalid.records", "Records that could not become rows");
            commits = counter("commits", "Commits of records or positions");
            failures = counter("failures", "Failed attempts to open or write the table");
            gauge("lag.seconds", "Time since the table last had all that its partitions had", () -> lagMs / 1e3);
            gauge("failing", "Whether writing or the upkeep fails", () -> isFailing ? 1 : 0);
            gauge("stopped", "Whether the table needs an operator's decision", () -> isStopped ? 1 : 0);
        }

        private Counter counter(String name, String help) {
            Counter counter = Counter.builder("odradek.iceberg." + name)
                    .description(help)
                    .tag("table", table)
                    .register(registry);
            meters.add(counter);
            return counter;
        }

        private void gauge(String name, String help, Supplier<Number> value) {
            meters.add(Gauge.builder("odradek.iceberg." + name, value)
                    .description(help)
                    .tag("table", table)
                    .register(registry));
        }

        void add(CommitSummary commit) {
            commits.increment();
            records.increment((double) commit.records());
            invalidRecords.increment((double) commit.invalidRecords());
        }

        void addFailure() {
            failures.increment();
        }

        void set(long newLagMs, boolean failing, boolean stopped) {
            lagMs = newLagMs;
            isFailing = failing;
            isStopped = stopped;
        }

        @Override
        public void close() {
            meters.forEach(registry::remove);
        }
    }

    OfTable of(String table) {
        return new OfTable(table);
    }

    /** The worker's thread calls it regularly. */
    void onAlive() {
        aliveNanos = System.nanoTime();
    }

    String scrape() {
        return registry.scrape();
    }

    synchronized void listen(String address, Map<String, String> settings) {
        ScraperGuard guard;
        try {
            guard = new ScraperGuard(
                    !settings.getOrDefault("security.protocol", "PLAINTEXT")
                            .strip()
                            .equalsIgnoreCase("PLAINTEXT"),
                    settings.getOrDefault(ScraperGuard.TOKEN_KEY, ""));
            HostPort listener = HostPort.parse(address);
            server = HttpServer.create(
                    new InetSocketAddress(listener.host().isEmpty() ? "0.0.0.0" : listener.host(), listener.port()), 0);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandException(
                    "%s=%s cannot be opened: %s".formatted(WorkerConfig.METRICS, address, e.getMessage()), e);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/metrics", exchange -> {
            boolean admitted = guard.admits(
                    exchange.getRemoteAddress().getAddress(),
                    exchange.getLocalAddress().getAddress(),
                    exchange.getRequestHeaders().getFirst("Host"),
                    exchange.getRequestHeaders().getFirst("Authorization"));
            respond(exchange, admitted ? 200 : 403, admitted ? scrape() : ScraperGuard.REFUSAL);
        });
        server.createContext("/health/live", exchange -> {
            boolean isLive = System.nanoTime() - aliveNanos < STALLED_NANOS;
            respond(exchange, isLive ? 200 : 503, isLive ? "live\n" : "stalled\n");
        });
        server.start();
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = text.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.stop(0);
        }
        registry.close();
    }
}
