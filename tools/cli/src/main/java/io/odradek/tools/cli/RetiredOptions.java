package io.odradek.tools.cli;

import java.util.Map;

/** Suggests replacements for options that Apache Kafka has removed. */
final class RetiredOptions {

    private static final Map<String, String> ADVICE = Map.of(
            "zookeeper", "there is no ZooKeeper any more, use --bootstrap-server host:port",
            "broker-list", "use --bootstrap-server host:port",
            "whitelist", "use --include",
            "new-consumer", "it is the only consumer, so omit the option");

    private RetiredOptions() {}

    /** A clause to append to the error message; empty if there is no suggestion. */
    static String advice(String option) {
        String advice = ADVICE.get(option);
        return advice == null ? "" : "; " + advice;
    }
}
