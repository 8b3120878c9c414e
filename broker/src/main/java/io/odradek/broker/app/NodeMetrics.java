package io.odradek.broker.app;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.jmx.KafkaBeans;
import io.odradek.broker.metrics.BrokerMetrics;
import io.odradek.broker.metrics.CertificateMetrics;
import io.odradek.broker.metrics.ClientMetrics;
import io.odradek.broker.metrics.CoordinatorMetrics;
import io.odradek.broker.metrics.FetchSessionMetrics;
import io.odradek.broker.metrics.GcMetrics;
import io.odradek.broker.metrics.GrayFailureMetrics;
import io.odradek.broker.metrics.GroupMetrics;
import io.odradek.broker.metrics.IdentityMetrics;
import io.odradek.broker.metrics.IntegrityMetrics;
import io.odradek.broker.metrics.LogSizes;
import io.odradek.broker.metrics.LogUpkeepMetrics;
import io.odradek.broker.metrics.LoginMetrics;
import io.odradek.broker.metrics.MetadataMetrics;
import io.odradek.broker.metrics.PartitionMetrics;
import io.odradek.broker.metrics.ProcessMetrics;
import io.odradek.broker.metrics.QueueMetrics;
import io.odradek.broker.metrics.QuorumMetrics;
import io.odradek.broker.metrics.QuotaMetrics;
import io.odradek.broker.metrics.ReplicaMetrics;
import io.odradek.broker.metrics.ReplicationMetrics;
import io.odradek.broker.metrics.RequestDetailMetrics;
import io.odradek.broker.metrics.RequestMetrics;
import io.odradek.broker.metrics.TopicMetrics;
import io.odradek.broker.net.LoopWatch;
import io.odradek.broker.security.LoginAudit;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.config.Listener;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that a node's roles show to who watches them. Thread-safe. */
final class NodeMetrics {
    private final NodePlan plan;
    private final String clusterId;
    private final LoopWatch watch;
    private final @Nullable BrokerRole broker;
    private final @Nullable ControllerNode controller;
    private final Encryption encryption;

    NodeMetrics(
            NodePlan plan,
            String clusterId,
            LoopWatch watch,
            @Nullable BrokerRole broker,
            @Nullable ControllerNode controller,
            Encryption encryption) {
        this.encryption = encryption;
        this.plan = plan;
        this.clusterId = clusterId;
        this.watch = watch;
        this.broker = broker;
        this.controller = controller;
    }

    /** For {@code /metrics}. */
    PrometheusMeterRegistry scraped() {
        PrometheusMeterRegistry registry = common(false);
        ProcessMetrics.bindTo(registry);
        watch.bindTo(registry);
        show(registry, new GcMetrics(), new CertificateMetrics(encryption::expiries));
        if (broker != null) {
            BrokerCore core = broker.core();
            show(
                    registry,
                    new RequestMetrics(broker.netMetrics().times()),
                    new LogSizes(core.replicas()),
                    new GroupMetrics(core.groups(), core.view(), core.replicas()),
                    new IntegrityMetrics(core.replicas().integrityStats()),
                    new GrayFailureMetrics(core.health()),
                    new QuotaMetrics(broker.quotas().throttled()),
                    new QueueMetrics(core.queues().figures()),
                    new ClientMetrics(core.clientReports()));
        }
        return registry;
    }

    /** For MBeans, which are renewed whether somebody looks or not: nothing that asks other brokers. */
    PrometheusMeterRegistry forBeans() {
        PrometheusMeterRegistry registry = common(true);
        show(registry, new IdentityMetrics(plan, clusterId));
        if (broker != null) {
            BrokerCore core = broker.core();
            show(
                    registry,
                    new RequestDetailMetrics(broker.netMetrics().timesWithFetchers()),
                    new ReplicaMetrics(core.replicas(), core.view(), KafkaBeans.OF_A_KIND_MAX),
                    new LogUpkeepMetrics(core.replicas()),
                    new FetchSessionMetrics(core.fetchSessions()),
                    new CoordinatorMetrics(core.groups(), core.groupEvents(), core.transactions()));
        }
        return registry;
    }

    private PrometheusMeterRegistry common(boolean forBeans) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        if (broker != null) {
            BrokerCore core = broker.core();
            broker.netMetrics().bindTo(registry);
            new MetadataMetrics(core.view()).bindTo(registry);
            new ReplicationMetrics(core.replicas()).bindTo(registry);
            show(
                    registry,
                    new PartitionMetrics(plan.nodeId(), core.view(), core.replicas()),
                    broker.isrChanges(),
                    new TopicMetrics(core.replicas(), forBeans),
                    new BrokerMetrics(core::isInService, broker.servingTurns()),
                    broker.diskMetrics());
        }
        List<String> listeners = Stream.concat(plan.listeners().stream(), plan.controllerListener().stream())
                .map(Listener::name)
                .distinct()
                .toList();
        show(registry, new LoginMetrics(LoginAudit.NODE, listeners, forBeans));
        if (controller != null) {
            show(registry, new QuorumMetrics(() -> state(controller), forBeans));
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
                                status.role(),
                                status.voters(),
                                image));
    }
}
