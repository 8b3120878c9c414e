package io.odradek.broker.app;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.metrics.BrokerMetrics;
import io.odradek.broker.metrics.ClientMetrics;
import io.odradek.broker.metrics.GcMetrics;
import io.odradek.broker.metrics.GroupMetrics;
import io.odradek.broker.metrics.LogSizes;
import io.odradek.broker.metrics.MetadataMetrics;
import io.odradek.broker.metrics.PartitionMetrics;
import io.odradek.broker.metrics.ProcessMetrics;
import io.odradek.broker.metrics.QuorumMetrics;
import io.odradek.broker.metrics.QuotaMetrics;
import io.odradek.broker.metrics.ReplicationMetrics;
import io.odradek.broker.metrics.RequestMetrics;
import io.odradek.broker.metrics.TopicMetrics;
import io.odradek.broker.net.LoopWatch;
import io.odradek.broker.net.NetMetrics;
import io.odradek.broker.net.RequestTimes;
import io.odradek.controller.ControllerNode;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** All that a node's roles show to who watches them. Thread-safe. */
final class NodeMetrics {
    private final int nodeId;
    private final LoopWatch watch;
    private final @Nullable BrokerRole broker;
    private final @Nullable ControllerNode controller;

    NodeMetrics(int nodeId, LoopWatch watch, @Nullable BrokerRole broker, @Nullable ControllerNode controller) {
        this.nodeId = nodeId;
        this.watch = watch;
        this.broker = broker;
        this.controller = controller;
    }

    /** For {@code /metrics}. */
    PrometheusMeterRegistry scraped() {
        PrometheusMeterRegistry registry = common(NetMetrics::times);
        ProcessMetrics.bindTo(registry);
        watch.bindTo(registry);
        show(registry, new GcMetrics());
        if (broker != null) {
            BrokerCore core = broker.core();
            show(
                    registry,
                    new LogSizes(core.replicas()),
                    new GroupMetrics(core.groups(), core.view(), core.replicas()),
                    new QuotaMetrics(broker.quotas().throttled()),
                    new ClientMetrics(core.clientReports()));
        }
        return registry;
    }

    /** For MBeans, which are renewed whether somebody looks or not: nothing that opens logs or asks other brokers. */
    PrometheusMeterRegistry forBeans() {
        return common(NetMetrics::timesWithFetchers);
    }

    private PrometheusMeterRegistry common(Function<NetMetrics, Collection<RequestTimes>> requests) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        if (broker != null) {
            BrokerCore core = broker.core();
            broker.netMetrics().bindTo(registry);
            new MetadataMetrics(core.view()).bindTo(registry);
            new ReplicationMetrics(core.replicas()).bindTo(registry);
            show(
                    registry,
                    new PartitionMetrics(nodeId, core.view(), core.replicas()),
                    broker.isrChanges(),
                    new TopicMetrics(core.replicas()),
                    new RequestMetrics(requests.apply(broker.netMetrics())),
                    new BrokerMetrics(core::isInService, broker.servingTurns()),
                    broker.diskMetrics());
        }
        if (controller != null) {
            show(registry, new QuorumMetrics(() -> state(controller)));
        }
        return registry;
    }

    private static void show(PrometheusMeterRegistry registry, MultiCollector... collectors) {
        List.of(collectors).forEach(registry.getPrometheusRegistry()::register);
    }

    private static CompletableFuture<QuorumMetrics.State> state(ControllerNode controller) {
        return controller
                .status()
                .thenCombine(
                        controller.image(),
                        (status, image) -> new QuorumMetrics.State(
                                status.active(),
                                status.leaderId(),
                                status.epoch(),
                                status.committedOffset(),
                                status.lastOffset(),
                                image));
    }
}
