package io.odradek.broker.metrics;

import io.odradek.controller.image.QuorumActivity;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** JMX-only metrics for a controller's vote, appends, commit latency and Raft traffic. Thread-safe. */
public record RaftActivityMetrics(Supplier<CompletableFuture<QuorumActivity>> controller) implements MultiCollector {
    private static final String RAFT = "kafka_server_raftmetrics_";
    private static final String CHANNEL = "kafka_server_raftchannelmetrics_";

    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        ScrapeTimeout.await(controller.get().thenApply(Optional::of), Optional.<QuorumActivity>empty())
                .ifPresent(totals -> addMetrics(totals, metrics));
        return metrics.snapshots();
    }

    private static void addMetrics(QuorumActivity totals, MetricsBuilder metrics) {
        metrics.gauge(RAFT + "current_vote", "Node id voted for in this epoch", totals.votedFor());
        metrics.counter(RAFT + "append_records", "Entries appended as the leader", totals.appended());
        metrics.counter(RAFT + "fetch_records", "Entries received from the leader", totals.fetched());
        metrics.histograms(
                RAFT + "commit_latency",
                "Time from append to commit on the leader",
                List.of(Double.POSITIVE_INFINITY),
                List.of(new MetricsBuilder.Histogram(
                        Labels.EMPTY, List.of(totals.commits()), totals.commitNanos() / 1e9)));
        metrics.counter(CHANNEL + "outgoing_byte", "Bytes sent to other controllers", totals.bytesSent());
        metrics.counter(CHANNEL + "incoming_byte", "Bytes received from other controllers", totals.bytesReceived());
        metrics.counter(CHANNEL + "request", "Requests sent to other controllers", totals.requestsSent());
        metrics.counter(CHANNEL + "response", "Responses received from other controllers", totals.responsesReceived());
    }
}
