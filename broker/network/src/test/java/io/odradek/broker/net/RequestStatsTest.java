package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.api.ApiKey;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestStatsTest {
    private static RequestStats twoFetches(NetworkMetrics metrics) {
        metrics.fetchTimes(true).add((short) 17, 1_000_000, 0, 0);
        metrics.fetchTimes(false).add((short) 12, 1_000_000, 2_000_000, 0);
        return metrics.times(ApiKey.FETCH);
    }

    @Test
    void fetchIsTheSumOfConsumersAndFollowers() {
        RequestStats fetch = twoFetches(new NetworkMetrics());
        assertEquals(2, fetch.count());
        assertEquals(0.004, fetch.seconds(), 1e-9);
        assertEquals(List.of(), fetch.details());
    }

    @Test
    void fetchHistogramMergesConsumersAndFollowers() {
        LatencyHistogram.Summary total =
                LatencyHistogram.summary(twoFetches(new NetworkMetrics(true)).details().stream()
                        .map(RequestDetails::total)
                        .toList());
        assertEquals(2, total.count());
        assertEquals(List.of(0.001, 0.003), List.of(total.min(), total.max()));
        assertEquals(Math.sqrt(2) / 1e3, total.deviation(), 1e-9);
        assertEquals(1, total.counts().get(LatencyHistogram.bounds().indexOf(0.001)));
    }

    @Test
    void versionsWithoutACounterCountAsVersion0() {
        var details = new RequestDetails();
        for (short version = 0; version < 320; version++) {
            details.add(version, 1, 1, 1);
        }
        assertEquals(1, details.versions().get(31));
        assertEquals(320 - 31, details.versions().get(0));
    }
}
