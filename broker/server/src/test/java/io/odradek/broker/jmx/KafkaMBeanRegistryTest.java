package io.odradek.broker.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

final class KafkaMBeanRegistryTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final KafkaMBeanRegistry beans = new KafkaMBeanRegistry(server);
    private long nanos;

    /** Advances time, running the action every 5 seconds. */
    private void advance(int seconds, Runnable everyTick) {
        for (int i = 0; i < seconds / 5; i++) {
            everyTick.run();
            nanos += TimeUnit.SECONDS.toNanos(5);
            beans.refresh(registry.scrape(), nanos);
        }
    }

    private double read(String bean, String attribute) throws JMException {
        return ((Number) server.getAttribute(new ObjectName(bean), attribute)).doubleValue();
    }

    @Test
    void meterDecaysAndIsUnregisteredWithItsTopic() throws JMException {
        String bean = "kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=wool";
        Counter bytes = Counter.builder()
                .name("kafka_server_brokertopicmetrics_bytesin")
                .labelNames("topic")
                .withoutExemplars()
                .register(registry);
        advance(60, () -> bytes.labelValues("wool").inc(500));
        assertEquals(100, read(bean, "OneMinuteRate"), 1e-6);
        advance(60, () -> {});
        assertEquals(6_000, read(bean, "Count"));
        assertEquals(50, read(bean, "MeanRate"), 1e-6);
        assertEquals(100 / Math.E, read(bean, "OneMinuteRate"), 1e-6);
        advance(5, () -> bytes.remove("wool"));
        assertFalse(server.isRegistered(new ObjectName(bean)));

        advance(5, () -> bytes.labelValues("wool").inc(6_000));
        assertTrue(
                read(bean, "OneMinuteRate") < 100 / Math.E, "a series that was absent once must not appear as a burst");
    }

    @Test
    void percentilesCoverRecentValues() throws JMException {
        String bean = "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce";
        Histogram times = Histogram.builder()
                .name("kafka_network_requestmetrics_totaltimems")
                .labelNames("request")
                .classicOnly()
                .classicUpperBounds(0.01, 0.1, 0.2)
                .withoutExemplars()
                .register(registry);
        advance(600, () -> times.labelValues("Produce").observe(0.15));
        assertEquals(150, read(bean, "50thPercentile"), 1e-6);
        advance(600, () -> times.labelValues("Produce").observe(0.004));
        assertEquals(9.9, read(bean, "99thPercentile"), 0.01);
        assertEquals(77, read(bean, "Mean"), 1e-6);
    }

    @Test
    void idleIsTheComplementOfBusy() throws JMException {
        Counter busy = Counter.builder()
                .name("kafka_network_socketserver_busy_seconds")
                .withoutExemplars()
                .register(registry);
        advance(60, () -> busy.inc(1));
        assertEquals(0.8, read("kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent", "Value"), 1e-6);
        assertEquals(
                48e9, read("kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent", "Count"));
    }

    @Test
    void topicsBeyondTheLimitGetNoMBean() throws JMException {
        Counter bytes = Counter.builder()
                .name("kafka_server_brokertopicmetrics_bytesin")
                .labelNames("topic")
                .withoutExemplars()
                .register(registry);
        IntStream.range(0, 100).forEach(i -> bytes.labelValues("t" + i).inc());
        new KafkaMBeanRegistry(server, 10).refresh(registry.scrape(), 0);
        assertEquals(
                10,
                server.queryNames(new ObjectName("kafka.server:topic=*,*"), null)
                        .size());
    }
}
