package io.odradek.broker.app;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.http.HttpEndpoints;
import io.odradek.broker.http.HttpListener;
import io.odradek.broker.jmx.JmxActivation;
import io.odradek.broker.jmx.KafkaMBeanRegistry;
import io.odradek.common.http.ScraperGuard;
import io.odradek.config.HostPort;
import io.odradek.config.Listener;
import io.odradek.config.NetKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.SecurityKeys;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exposes a node's metrics and health checks: over HTTP at {@code metrics.listener}, and as MBeans if JMX is in use
 * ({@link JmxActivation}).
 */
final class MonitoringServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MonitoringServer.class);

    private final @Nullable HttpListener http;
    private final @Nullable Thread beanRefresher;

    /**
     * @throws StartupException if the port cannot be bound
     */
    MonitoringServer(BrokerConfig config, NodeMetrics metrics, NodeHealth health) throws StartupException {
        String address = config.get(NetKeys.METRICS_LISTENER);
        http = address.isEmpty()
                ? null
                : open(address, new HttpEndpoints(metrics::prometheusRegistry, health::failures, guard(config)));
        beanRefresher = isJmxEnabled()
                ? Thread.ofVirtual().name("odradek-mbeans").start(() -> refreshBeans(metrics.beanRegistry()))
                : null;
    }

    static boolean isJmxEnabled() {
        return JmxActivation.isEnabled();
    }

    private static ScraperGuard guard(BrokerConfig config) throws StartupException {
        NodeTopology plan = NodeTopology.of(config);
        boolean secured = !config.get(SecurityKeys.AUTHORIZER).isEmpty()
                || Stream.concat(
                                plan.listeners().stream().map(Listener::name), Stream.of(plan.controllerListenerName()))
                        .anyMatch(name -> !plan.protocols()
                                .getOrDefault(name, "PLAINTEXT")
                                .equals("PLAINTEXT"));
        try {
            return new ScraperGuard(secured, config.get(NetKeys.METRICS_TOKEN));
        } catch (IllegalArgumentException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    private static HttpListener open(String address, HttpEndpoints endpoints) throws StartupException {
        try {
            HttpListener port = HttpListener.open(
                    HostPort.parse(address),
                    Thread.ofVirtual().name("odradek-http-", 0).factory(),
                    endpoints);
            LOG.info("Serving metrics and health checks on port {}.", port.port());
            return port;
        } catch (IOException e) {
            throw new StartupException("metrics.listener=" + e.getMessage(), e);
        }
    }

    private static void refreshBeans(PrometheusMeterRegistry registry) {
        try (KafkaMBeanRegistry mbeans = new KafkaMBeanRegistry(ManagementFactory.getPlatformMBeanServer())) {
            while (true) {
                try {
                    mbeans.refresh(registry.getPrometheusRegistry().scrape(), System.nanoTime());
                } catch (RuntimeException e) {
                    LOG.warn("Failed to refresh the MBeans; they keep their last values. This is a bug.", e);
                }
                Thread.sleep(KafkaMBeanRegistry.REFRESH_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Optional<Integer> port() {
        return Optional.ofNullable(http).map(HttpListener::port);
    }

    /** Call before stopping the roles that the MBeans query. Health checks are served until {@link #close}. */
    void stopBeans() {
        if (beanRefresher != null) {
            beanRefresher.interrupt();
        }
    }

    @Override
    public void close() {
        if (http != null) {
            http.close();
        }
    }
}
