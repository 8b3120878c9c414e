package io.odradek.broker.app;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.jmx.KafkaMBeanRegistry;
import io.odradek.broker.metrics.BrokerMetrics;
import io.odradek.broker.metrics.CertificateMetrics;
import io.odradek.broker.metrics.ClientMetrics;
import io.odradek.broker.metrics.CoordinatorMetrics;
import io.odradek.broker.metrics.DeletedTopicMetrics;
import io.odradek.broker.metrics.FetchSessionMetrics;
import io.odradek.broker.metrics.GcMetrics;
import io.odradek.broker.metrics.GrayFailureMetrics;
import io.odradek.broker.metrics.GroupMetrics;
import io.odradek.broker.metrics.IdentityMetrics;
import io.odradek.broker.metrics.IntegrityMetrics;
import io.odradek.broker.metrics.LogMaintenanceMetrics;
import io.odradek.broker.metrics.LogSizeMetrics;
import io.odradek.broker.metrics.LoginMetrics;
import io.odradek.broker.metrics.MetadataMetrics;
import io.odradek.broker.metrics.MirrorMetrics;
import io.odradek.broker.metrics.PartitionMetrics;
import io.odradek.broker.metrics.ProcessMetrics;
import io.odradek.broker.metrics.QuorumMetrics;
import io.odradek.broker.metrics.QuotaMetrics;
import io.odradek.broker.metrics.RackTrafficMetrics;
import io.odradek.broker.metrics.RaftActivityMetrics;
import io.odradek.broker.metrics.RemoteTopicMetrics;
import io.odradek.broker.metrics.ReplicaMetrics;
import io.odradek.broker.metrics.ReplicationMetrics;
import io.odradek.broker.metrics.RequestDetailMetrics;
import io.odradek.broker.metrics.RequestMetrics;
import io.odradek.broker.metrics.SchemaRegistryMetrics;
import io.odradek.broker.metrics.ShareGroupMetrics;
import io.odradek.broker.metrics.TableMetrics;
import io.odradek.broker.metrics.TieredStorageMetrics;
import io.odradek.broker.metrics.TopicMetrics;
import io.odradek.broker.net.EventLoopWatchdog;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.sasl.LoginAuditLog;
import io.odradek.config.Listener;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.ControllerNode;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers the metrics of a node's roles, for Prometheus and for JMX. Thread-safe. */
final class NodeMetrics {
    private final NodeTopology plan;
    private final String clusterId;
    private final EventLoopWatchdog loopWatchdog;
    private final @Nullable BrokerRole broker;
    private final @Nullable ControllerNode controller;
    private final NodeTls nodeTls;

    NodeMetrics(
            NodeTopology plan,
            String clusterId,
            EventLoopWatchdog loopWatchdog,
            @Nullable BrokerRole broker,
            @Nullable ControllerNode controller,
            NodeTls nodeTls) {
        this.nodeTls = nodeTls;
        this.plan = plan;
        this.clusterId = clusterId;
        this.loopWatchdog = loopWatchdog;
        this.broker = broker;
        this.controller = controller;
    }

    /** For {@code /metrics}. */
    PrometheusMeterRegistry prometheusRegistry() {
        PrometheusMeterRegistry registry = common(false);
        ProcessMetrics.bindTo(registry);
        loopWatchdog.bindTo(registry);
        register(registry, new GcMetrics(), new CertificateMetrics(nodeTls::certificateExpiries));
        if (broker != null) {
            BrokerCore core = broker.core();
            register(
                    registry,
                    new RequestMetrics(broker.networkMetrics().times()),
                    new LogSizeMetrics(core.replicas()),
                    new GroupMetrics(core.groups(), core.view(), core.replicas()),
                    new IntegrityMetrics(core.replicas().integrityStats()),
                    new DeletedTopicMetrics(core.replicas().retainedLogs()),
                    new MirrorMetrics(core.mirrors()),
                    new TableMetrics(core::tables),
                    new GrayFailureMetrics(core.health()),
                    new SchemaRegistryMetrics(broker.schemas()),
                    new RackTrafficMetrics(core.rackTraffic()),
                    new QuotaMetrics(broker.quotas().throttled()),
                    new ShareGroupMetrics(core.sharePartitions().stats()),
                    new ClientMetrics(core.clientTelemetryStore()));
        }
        return registry;
    }

    /** For MBeans. They are refreshed even if they are never read, so this omits metrics that query other brokers. */
    PrometheusMeterRegistry beanRegistry() {
        PrometheusMeterRegistry registry = common(true);
        register(registry, new IdentityMetrics(plan, clusterId));
        if (controller != null) {
            register(registry, new RaftActivityMetrics(controller::activity));
        }
        if (broker != null) {
            BrokerCore core = broker.core();
            register(
                    registry,
                    new RequestDetailMetrics(broker.networkMetrics().timesWithFetchers()),
                    new ReplicaMetrics(core.replicas(), core.view(), KafkaMBeanRegistry.MAX_MBEANS_PER_KIND),
                    new LogMaintenanceMetrics(core.replicas()),
                    new FetchSessionMetrics(core.fetchSessions()),
                    new CoordinatorMetrics(core.groups(), core.groupEventCounters(), core.transactions()));
        }
        return registry;
    }

    private PrometheusMeterRegistry common(boolean forBeans) {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        if (broker != null) {
            BrokerCore core = broker.core();
            broker.networkMetrics().bindTo(registry);
            new MetadataMetrics(core.view()).bindTo(registry);
            new ReplicationMetrics(core.replicas()).bindTo(registry);
            register(
                    registry,
                    new PartitionMetrics(plan.nodeId(), core.view(), core.replicas()),
                    broker.isrChangeMetrics(),
                    new TopicMetrics(core.replicas(), forBeans),
                    new BrokerMetrics(core::isInService, broker.networkLoopHeartbeats()),
                    broker.diskMetrics());
            @Nullable TierServices tier = core.tier();
            if (tier != null) {
                register(registry, new RemoteTopicMetrics(tier, core.replicas()), new TieredStorageMetrics(tier));
            }
        }
        List<String> listeners = Stream.concat(plan.listeners().stream(), plan.controllerListener().stream())
                .map(Listener::name)
                .distinct()
                .toList();
        register(registry, new LoginMetrics(LoginAuditLog.NODE, listeners, forBeans));
        if (controller != null) {
            register(registry, new QuorumMetrics(() -> state(controller), forBeans));
        }
        return registry;
    }

    private static void register(PrometheusMeterRegistry registry, MultiCollector... collectors) {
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
