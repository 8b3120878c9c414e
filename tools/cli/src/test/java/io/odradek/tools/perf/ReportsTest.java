package io.odradek.tools.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.text.SimpleDateFormat;
import java.util.Locale;
import java.util.TimeZone;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** The output of the performance tests must match that of Apache Kafka 4.4.0. */
final class ReportsTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private long nowMs;

    private ProducerPerfStats report(long warmup) {
        return new ProducerPerfStats(new PrintWriter(out), new PrintWriter(err), 1000, warmup, () -> nowMs);
    }

    @Test
    void aProducerPrintsIntervalLinesAndASummary() {
        ProducerPerfStats report = report(0);
        for (int i = 0; i < 4; i++) {
            nowMs += 500;
            report.written(1 << 20, nowMs - 10L * i);
        }
        assertTrue(report.end());
        assertEquals("""
                2 records sent, 2.0 records/sec (2.00 MB/sec), 5.0 ms avg latency, 10.0 ms max latency.
                2 records sent, 2.0 records/sec (2.00 MB/sec), 25.0 ms avg latency, 30.0 ms max latency.
                4 records sent, 2.000000 records/sec (2.00 MB/sec), 15.00 ms avg latency, 30.00 ms max latency, 20 ms 50th, 30 ms 95th, 30 ms 99th, 30 ms 99.9th.
                """, out.toString());
    }

    @Test
    void aSteadyStateSummaryFollowsTheWarmup() {
        ProducerPerfStats report = report(1);
        nowMs = 900;
        report.written(100, 0);
        for (int i = 0; i < 2; i++) {
            nowMs += 1000;
            report.written(100, nowMs - 10);
        }
        nowMs += 890;
        assertTrue(report.end());
        assertEquals("""
                In steady state.
                2 records sent, 2.0 records/sec (0.00 MB/sec), 10.0 ms avg latency, 10.0 ms max latency.
                3 records sent, 0.791557 records/sec (0.00 MB/sec), 306.67 ms avg latency, 900.00 ms max latency, 10 ms 50th, 900 ms 95th, 900 ms 99th, 900 ms 99.9th.
                2 steady state records sent, 1.052632 records/sec (0.00 MB/sec), 10.00 ms avg latency, 10.00 ms max latency, 10 ms 50th, 10 ms 95th, 10 ms 99th, 10 ms 99.9th.
                """, out.toString());
    }

    @Test
    void aRunHasOnlyFailuresUntilOneRecordIsWritten() {
        ProducerPerfStats report = report(0);
        assertFalse(report.hasOnlyFailures());
        report.failed(new TimeoutException("no such topic"));
        assertTrue(report.hasOnlyFailures());
        report.written(1, 0);
        assertFalse(report.hasOnlyFailures());
        report.failed(new TimeoutException("another"));
        assertFalse(report.end());
        assertEquals("no such topic\n2 records were not written.\n", err.toString());
    }

    @Test
    void aConsumerPrintsTotalsAndRates() {
        SimpleDateFormat format = new SimpleDateFormat("HH:mm:ss:SSS", Locale.ROOT);
        format.setTimeZone(TimeZone.getTimeZone("UTC"));
        ConsumerProgress start = new ConsumerProgress(0, 0, 0, 0);
        ConsumerProgress middle = new ConsumerProgress(4000, 2 << 20, 1000, 3000);
        ConsumerProgress end = new ConsumerProgress(5000, 4 << 20, 3000, 3000);
        assertEquals(
                "00:00:00:000, 00:00:05:000, 4.0000, 0.8000, 3000, 600.0000, 3000, 2000, 2.0000, 1500.0000",
                end.line(start, format));
        assertEquals(
                "00:00:05:000, 0, 4.0000, 2.0000, 3000, 2000.0000, 0, 1000, 2.0000, 2000.0000",
                end.detailedLine(middle, format));
        assertEquals(
                "00:00:00:000, 00:00:00:000, 0.0000, 0.0000, 0, 0.0000, 0, 0, 0.0000, 0.0000",
                start.line(start, format));
    }
}
