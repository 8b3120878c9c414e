package io.odradek.http.console.client;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.odradek.tools.explain.gather.DataIntegrity;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;

/**
 * Caches the brokers' reports of damaged replicas for one console user. A recent report is returned at once and
 * refreshed in the background, so a frozen broker does not slow every page. Thread-safe.
 */
public final class IntegrityCache {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final LoadingCache<Map<Integer, Node>, IntegrityReport> reports;

    IntegrityCache(Supplier<Map<String, String>> client) {
        this.reports = Caffeine.newBuilder()
                .executor(task ->
                        Thread.ofPlatform().daemon().name("console-integrity").start(task))
                .refreshAfterWrite(Duration.ofSeconds(2))
                .expireAfterWrite(Duration.ofSeconds(10))
                .build(running -> new IntegrityReport(
                        running.keySet(), DataIntegrity.check(client.get(), running.values(), TIMEOUT)));
    }

    /** @param running the live brokers, by id */
    public IntegrityReport report(Map<Integer, Node> running) {
        return reports.get(running);
    }
}
