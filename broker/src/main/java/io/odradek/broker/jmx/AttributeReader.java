package io.odradek.broker.jmx;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Makes an MBean's attributes of one series, as it goes on. Confined. */
interface AttributeReader {
    /**
     * @param seconds since it was asked last
     */
    Map<String, Object> of(DataPointSnapshot point, double seconds);

    /** The types of attributes: some agents cast to the one that Apache Kafka has. */
    enum AttributeType {
        BYTE,
        INT,
        LONG,
        DOUBLE,
        /** Of seconds. */
        MILLISECONDS,
        /** Of the last offset: Apache Kafka's ends lie behind it. */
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

    /** @param events what it counts, such as {@code bytes} */
    static AttributeReader meter(String events) {
        MeterRates rates = new MeterRates();
        return (point, seconds) -> {
            rates.advance(value(point), seconds);
            return rates.attributes(events);
        };
    }

    /** A sum and its rate, as two attributes among others. */
    static AttributeReader sumAndRate(String sum, String rate) {
        MeterRates rates = new MeterRates();
        return (point, seconds) -> {
            rates.advance(value(point), seconds);
            return Map.of(sum, value(point), rate, rates.oneMinuteRate());
        };
    }

    /** The part of the time that is left beside busy seconds: a gauge to some, a meter of nanoseconds to others. */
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
