package io.odradek.broker.telemetry;

import java.util.Map;

/**
 * One value of a client's metric.
 *
 * @param monotonic whether it is a sum that never falls
 */
public record ClientDataPoint(String name, boolean monotonic, Map<String, String> labels, double value) {
    private static final int OBJECT_BYTES = 120;

    /** About what it takes to keep. */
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
