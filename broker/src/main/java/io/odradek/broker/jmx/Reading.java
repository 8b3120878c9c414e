package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Makes an MBean's attributes of one series, as it goes on. Confined. */
interface Reading {
    /**
     * @param seconds since it was asked last
     * @param requests how many there were of the series' kind, where it is about requests
     */
    Map<String, Object> of(DataPointSnapshot point, double seconds, long requests);

    /** Counts are whole numbers in Apache Kafka's gauges. */
    static Reading gauge() {
        return (point, _, _) -> Map.of("Value", (int) value(point));
    }

    static Reading attribute(String name) {
        return (point, _, _) -> Map.of(name, value(point));
    }

    static Reading meter() {
        Rates rates = new Rates();
        return (point, seconds, _) -> {
            rates.advance(value(point), seconds);
            return rates.attributes();
        };
    }

    /** The part of the time that is left beside busy seconds: a gauge to some, a meter of nanoseconds to others. */
    static Reading idle(boolean asGauge) {
        Rates idle = new Rates();
        return new Reading() {
            private double lived;

            @Override
            public Map<String, Object> of(DataPointSnapshot point, double seconds, long requests) {
                lived += seconds;
                double idleSeconds = Math.max(0, lived - value(point));
                idle.advance(idleSeconds, seconds);
                Map<String, Object> meter = new HashMap<>(idle.attributes());
                meter.putAll(Map.of("Count", (long) (idleSeconds * 1e9), "RateUnit", TimeUnit.NANOSECONDS));
                return asGauge ? Map.of("Value", idle.ofAMinute()) : meter;
            }
        };
    }

    /** Of the summed seconds of a stage, in milliseconds. */
    static Reading mean() {
        return (point, _, requests) -> Map.of("Count", requests, "Mean", value(point) * 1e3 / Math.max(1, requests));
    }

    /** Of a histogram, how many it has counted. */
    static double value(DataPointSnapshot point) {
        return switch (point) {
            case GaugeDataPointSnapshot gauge -> gauge.getValue();
            case CounterDataPointSnapshot counter -> counter.getValue();
            case HistogramDataPointSnapshot histogram -> (double) histogram.getCount();
            default -> throw new IllegalArgumentException("no MBean shows " + point.getClass());
        };
    }
}
