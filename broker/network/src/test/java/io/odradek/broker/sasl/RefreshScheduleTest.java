package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefreshScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "0.75, 0, 3600000, 2700000",
        "0.75, 1, 3600000, 3150000",
        "0.75, 0, 400000, 100000", // The buffer.
        "0.01, 0, 400000, 60000", // The minimum.
        "0.75, 0, 100000, 75000", // Neither fits.
        "1, 1, 100000, 95000",
        "0.75, 0, -5000, 500"
    })
    void aCredentialIsRefreshedBeforeItExpires(double factor, double random, long remainingMs, long delayMs) {
        var schedule = new RefreshSchedule(factor, 0.125, 60_000, 300_000, Long.MAX_VALUE);
        assertEquals(delayMs, schedule.delayMs(remainingMs, random));
    }
}
