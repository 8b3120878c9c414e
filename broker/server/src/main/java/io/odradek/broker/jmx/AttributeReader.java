package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Computes an MBean's attributes from successive samples of one metric series. Confined to one thread. */
interface AttributeReader {
    /**
     * @param seconds the time since the previous call
     */
    Map<String, Object> of(DataPointSnapshot point, double seconds);

    /** The Java type of an attribute. Some agents cast to the type that Apache Kafka uses. */
    enum AttributeType {
        BYTE,
        INT,
        LONG,
        DOUBLE,
        /** Converts seconds to milliseconds. */
        MILLISECONDS,
        /** Converts a last offset to an end offset, which is exclusive in Apache Kafka. */
        END,
        TEXT;

        Object of(DataPointSnapshot point) {
            double value = value(point);
            return switch (this) {
                case BYTE -> (byte) (int) value;
                case INT -> (int) value;
                case LONG -> (long) value;
                case DOUBLE -> value;
                case MILLISECONDS -> value * 1e3;
                case END -> (long) value + 1;
                case TEXT -> String.valueOf(point.getLabels().get("text"));
            };
        }
    }

    static AttributeReader attribute(String name, AttributeType attributeType) {
        return (point, _) -> Map.of(name, attributeType.of(point));
    }

    /**
     * @param events the unit counted, such as {@code bytes}
     */
    static AttributeReader meter(String events) {
        MeterRates rates = new MeterRates();
        return (point, seconds) -> {
            rates.advance(value(point), seconds);
            return rates.attributes(events);
        };
    }

    /** Exposes a counter and its rate as two attributes of a shared MBean. */
    static AttributeReader sumAndRate(String sum, String rate) {
        MeterRates rates = new MeterRates();
        return (point, seconds) -> {
            rates.advance(value(point), seconds);
            return Map.of(sum, value(point), rate, rates.oneMinuteRate());
        };
    }

    /** Exposes the rate of a counter as an attribute of a shared MBean. */
    static AttributeReader rate(String name) {
        MeterRates rates = new MeterRates();
        return (point, seconds) -> {
            rates.advance(value(point), seconds);
            return Map.of(name, rates.oneMinuteRate());
        };
    }

    /** Exposes the mean of a histogram's values of about the last minute, in milliseconds; 0 before the first one. */
    static AttributeReader recentMean(String name) {
        MeterRates counts = new MeterRates();
        MeterRates sums = new MeterRates();
        return (point, seconds) -> {
            counts.advance(value(point), seconds);
            sums.advance(((HistogramDataPointSnapshot) point).getSum() * 1e3, seconds);
            return Map.of(name, counts.oneMinuteRate() > 0 ? sums.oneMinuteRate() / counts.oneMinuteRate() : 0.0);
        };
    }

    /** Derives the idle fraction from a counter of busy seconds, either as a gauge or as a meter of nanoseconds. */
    static AttributeReader idle(boolean asGauge) {
        MeterRates idle = new MeterRates();
        return new AttributeReader() {
            private double uptimeSeconds;

            @Override
            public Map<String, Object> of(DataPointSnapshot point, double seconds) {
                uptimeSeconds += seconds;
                double idleSeconds = Math.max(0, uptimeSeconds - value(point));
                idle.advance(idleSeconds, seconds);
                Map<String, Object> meter = new HashMap<>(idle.attributes("percent"));
                meter.putAll(Map.of("Count", (long) (idleSeconds * 1e9), "RateUnit", TimeUnit.NANOSECONDS));
                return asGauge ? Map.of("Value", idle.oneMinuteRate()) : meter;
            }
        };
    }

    /** For a histogram, returns its count. */
    static double value(DataPointSnapshot point) {
        return switch (point) {
            case GaugeDataPointSnapshot gauge -> gauge.getValue();
            case CounterDataPointSnapshot counter -> counter.getValue();
            case HistogramDataPointSnapshot histogram -> (double) histogram.getCount();
            default ->
                throw new IllegalArgumentException("Unsupported data point type for an MBean: " + point.getClass());
        };
    }
}
