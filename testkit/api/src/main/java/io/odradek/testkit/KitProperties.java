package io.odradek.testkit;

import java.util.List;
import java.util.Locale;

/** The system properties that apply to every cluster, so that a test run can be changed without changing its code. */
record KitProperties(boolean printLog, String logLevel) {
    static final String LOG = "odradek.testkit.log";

    static KitProperties read() {
        String log = choice(LOG, List.of("ERROR", "WARN", "INFO", "DEBUG", "TRACE", "OFF", "TRUE", "FALSE"));
        return switch (log) {
            case "FALSE", "OFF" -> new KitProperties(false, "INFO");
            case "TRUE" -> new KitProperties(true, "INFO");
            default -> new KitProperties(true, log);
        };
    }

    /** A property without a value is true, and one that is not set is false. */
    private static String choice(String property, List<String> allowed) {
        String given = System.getProperty(property, "false");
        String value = given.isBlank() ? "TRUE" : given.strip().toUpperCase(Locale.ROOT);
        if (!allowed.contains(value)) {
            throw new IllegalArgumentException(
                    "The system property " + property + " is '" + given + "', but must be one of " + allowed);
        }
        return value;
    }
}
