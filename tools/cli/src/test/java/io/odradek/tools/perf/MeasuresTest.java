package io.odradek.tools.perf;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.testing.Seeds;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.perf.PerfSummary.PerfLatencyHistogram;
import io.odradek.tools.perf.ProducerPerfLoop.ThroughputThrottler;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the latency histogram, the payload generators and the throttler. */
final class MeasuresTest {

    @Test
    void percentilesAreThoseOfTheSortedLatencies() {
        long seed = Seeds.first();
        SplittableRandom random = new SplittableRandom(seed);
        PerfLatencyHistogram latencies = new PerfLatencyHistogram();
        int[] all = random.ints(10_007, 0, 15_000).toArray();
        Arrays.stream(all).forEach(latencies::add);
        Arrays.sort(all);
        for (double part : new double[] {0, 0.5, 0.95, 0.99, 0.999, 1}) {
            int expected = all[Math.min(all.length - 1, (int) (part * all.length))];
            assertEquals(expected, latencies.percentileMs(part), "seed " + seed);
        }
    }

    @Test
    void longLatenciesAreRoundedDownALittle() {
        for (int ms : new int[] {32_767, 32_768, 32_769, 120_001, 3_600_000, Integer.MAX_VALUE}) {
            PerfLatencyHistogram one = new PerfLatencyHistogram();
            one.add(ms);
            assertEquals(ms, one.percentileMs(0.5), ms / 16_384.0);
        }
        PerfLatencyHistogram beyond = new PerfLatencyHistogram();
        beyond.add(Long.MAX_VALUE);
        assertEquals(Integer.MAX_VALUE, beyond.percentileMs(0.5), Integer.MAX_VALUE / 16_384.0);
    }

    @Test
    void withoutLatenciesThePercentilesAreZero() {
        assertEquals(0, new PerfLatencyHistogram().percentileMs(0.999));
    }

    @Test
    void recordsAreThrottledToTheTargetRate() {
        ThroughputThrottler ten = new ThroughputThrottler(10);
        assertEquals(0, ten.waitNanos(0, 0));
        assertEquals(TimeUnit.MILLISECONDS.toNanos(100), ten.waitNanos(1, 0));
        assertEquals(0, ten.waitNanos(1, TimeUnit.SECONDS.toNanos(1)));
        assertEquals(0, new ThroughputThrottler(100_000).waitNanos(1, 0), "not worth sleeping");
        assertEquals(0, new ThroughputThrottler(-1).waitNanos(Long.MAX_VALUE, 0));
    }

    @Test
    void randomValuesAreCapitalLettersAndFollowFromTheSeed() {
        Payloads some = Payloads.random(1000, new SplittableRandom(7));
        String first = text(some.of(0));
        assertEquals("", first.replaceAll("[A-Z]", ""));
        assertEquals(26, first.chars().distinct().count());
        assertEquals(1000, first.length());
        assertEquals(first, text(Payloads.random(1000, new SplittableRandom(7)).of(0)));
    }

    @Test
    void keysCycleThroughTheirRange() {
        Payloads keys = Payloads.cycle(2);
        assertEquals("0 1 0", text(keys.of(0)) + " " + text(keys.of(1)) + " " + text(keys.of(2)));
        assertEquals("12", text(Payloads.numbers().of(12)));
    }

    @Test
    void aPayloadFileIsSplitAtItsDelimiters() {
        List<byte[]> lines = Payloads.split("eins\r\nzwei\n\ndrei\n", "\\r?\\n");
        assertEquals(4, lines.size());
        assertArrayEquals("zwei".getBytes(StandardCharsets.UTF_8), lines.get(1));
        assertEquals(2, Payloads.split("a;b", ";").size());
        assertThrows(CommandException.class, () -> Payloads.split("a;b", "["));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
