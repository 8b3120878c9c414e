package io.odradek.broker.telemetry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Holds the metrics that each client pushed last. When the size limit is reached, the least recently updated client is
 * evicted. Thread-safe: one lock.
 */
public final class ClientTelemetryStore {
    /** A report is exported for three push intervals, and at least this long so that a scrape sees it. */
    private static final long MIN_RETENTION_MS = 60_000;

    private static final int REPORT_BYTES = 1_000;

    /** Includes the principal, so that a client cannot overwrite the report of another user's instance. */
    public record Client(String principal, String clientId, UUID instance) {}

    private record Report(List<ClientDataPoint> points, int intervalMs, long atNanos, long bytes) {
        long ageMs(long nowNanos) {
            return TimeUnit.NANOSECONDS.toMillis(nowNanos - atNanos);
        }
    }

    private final LinkedHashMap<Client, Report> reports = new LinkedHashMap<>();
    private final long bytesMax;
    private long bytes;

    public ClientTelemetryStore(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Whether the client pushes far more often than requested. Clients jitter their first interval by 50 %. */
    synchronized boolean isEarly(Client client, int intervalMs, long nowNanos) {
        Report last = reports.get(client);
        return last != null && last.ageMs(nowNanos) < intervalMs / 4;
    }

    public synchronized void put(Client client, List<ClientDataPoint> points, int intervalMs, long nowNanos) {
        Report report = new Report(
                points,
                intervalMs,
                nowNanos,
                REPORT_BYTES + points.stream().mapToLong(ClientDataPoint::bytes).sum());
        Report before = reports.putLast(client, report);
        bytes += report.bytes - (before == null ? 0 : before.bytes);
        while (bytes > bytesMax) {
            bytes -= reports.pollFirstEntry().getValue().bytes;
        }
    }

    /** Returns the reports that have not expired. */
    public synchronized Map<Client, List<ClientDataPoint>> current(long nowNanos) {
        Map<Client, List<ClientDataPoint>> current = new LinkedHashMap<>();
        reports.forEach((client, report) -> {
            if (report.ageMs(nowNanos) <= Math.max(MIN_RETENTION_MS, 3L * report.intervalMs)) {
                current.put(client, report.points);
            }
        });
        return current;
    }
}
