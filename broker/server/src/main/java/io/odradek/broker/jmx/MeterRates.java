package io.odradek.broker.jmx;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The rates of a counter: its mean rate and its 1-, 5- and 15-minute moving averages. Confined to one thread. */
final class MeterRates {
    private static final double[] WINDOW_SECONDS = {60, 300, 900};

    private final double[] averages = new double[WINDOW_SECONDS.length];
    private double sum;
    private double seconds;

    /** Records the counter's current value and the time since the previous call. */
    void advance(double currentSum, double elapsedSeconds) {
        // A topic's counter resets when its partitions leave this broker and return.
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

    /** Returns the attributes of a meter MBean. */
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
