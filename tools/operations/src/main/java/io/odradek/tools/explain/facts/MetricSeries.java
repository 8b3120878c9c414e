package io.odradek.tools.explain.facts;

import java.util.Map;

/** One time series of a broker's metrics. */
public record MetricSeries(Kind kind, Map<String, String> labels) {

    /** The metrics that the diagnosis uses. */
    public enum Kind {
        REQUESTS("kafka_network_requests_total"),
        LOCAL_SECONDS("kafka_network_requestmetrics_localtime_seconds_total"),
        REMOTE_SECONDS("kafka_network_requestmetrics_remotetime_seconds_total"),
        ERRORS("kafka_network_requestmetrics_errors_total"),
        THROTTLE_SECONDS("kafka_server_quota_throttle_time_seconds_total");

        private final String metric;

        Kind(String metric) {
            this.metric = metric;
        }

        public String metric() {
            return metric;
        }
    }

    public MetricSeries {
        labels = Map.copyOf(labels);
    }

    public String label(String name) {
        return labels.getOrDefault(name, "");
    }
}
