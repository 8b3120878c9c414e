package io.odradek.broker.telemetry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** What each client pushed last. Where there is no room, who has been silent longest gives way. Thread-safe: one lock. */
public final class ClientTelemetryStore {
    /** A report counts for three of its intervals, and long enough for a scrape to see it. */
    private static final long MIN_RETENTION_MS = 60_000;

    private static final int REPORT_BYTES = 1_000;

    /** With the user, so that nobody speaks for another's instance. */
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

    /** Whether it pushes far more often than it was asked to; clients vary their first interval by a half. */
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

    /** Of the clients that still push. */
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
