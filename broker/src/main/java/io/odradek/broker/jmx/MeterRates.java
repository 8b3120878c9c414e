package io.odradek.broker.jmx;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** How fast a sum has risen: since it began, and in moving averages of one, five and fifteen minutes. Confined. */
final class MeterRates {
    private static final double[] WINDOW_SECONDS = {60, 300, 900};

    private final double[] averages = new double[WINDOW_SECONDS.length];
    private double sum;
    private double seconds;

    /** The sum is {@code currentSum}, so long after it was told last. */
    void advance(double currentSum, double elapsedSeconds) {
        // That of a topic begins anew when its partitions leave and come back.
        double rate = Math.max(0, currentSum - sum) / elapsedSeconds;
        for (int i = 0; i < averages.length; i++) {
            averages[i] += (rate - averages[i]) * (seconds == 0 ? 1 : -Math.expm1(-elapsedSeconds / WINDOW_SECONDS[i]));
        }
        sum = currentSum;
        seconds += elapsedSeconds;
    }

    double oneMinuteRate() {
        return averages[0];
    }

    /** A meter's attributes. */
    Map<String, Object> attributes(String events) {
        return Map.of(
                "EventType",
                events,
                "Count",
                (long) sum,
                "MeanRate",
                sum / seconds,
                "OneMinuteRate",
                averages[0],
                "FiveMinuteRate",
                averages[1],
                "FifteenMinuteRate",
                averages[2],
                "RateUnit",
                TimeUnit.SECONDS);
    }
}
