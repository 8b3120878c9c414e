package io.odradek.broker.telemetry;

import java.util.Map;

/**
 * One data point of a metric that a client pushed.
 *
 * @param monotonic whether it is a monotonic sum
 */
public record ClientDataPoint(String name, boolean monotonic, Map<String, String> labels, double value) {
    private static final int OBJECT_BYTES = 120;

    /** Estimates its heap size. */
    long bytes() {
        return OBJECT_BYTES
                + 2L * name.length()
                + labels.entrySet().stream()
                        .mapToLong(label -> OBJECT_BYTES
                                + 2L
                                        * (label.getKey().length()
                                                + label.getValue().length()))
                        .sum();
    }
}
