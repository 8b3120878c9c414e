package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what health probes, JMX exporters and Prometheus see of running nodes. */
@ExtendWith(LogTails.class)
@SideBySide
final class MonitoringIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final int port = Ports.free();

    private ClusterSpec withMetrics(String name, int nodes) {
        return ClusterSpec.combined(name, nodes).with("metrics.listener", "127.0.0.{node}:" + port);
    }

    /**
     * Waits until the status code and the body, separated by a space, match the regular expression {@code expected}.
     */
    private void await(int node, String path, String expected) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.%d:%d%s".formatted(node, port, path)))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            Await.until("%s at %s of node %d".formatted(expected, path, node), TIMEOUT, () -> {
                var response = client.send(request, HttpResponse.BodyHandlers.ofString());
                return Pattern.compile(expected)
                        .matcher(response.statusCode() + " " + response.body())
                        .find();
            });
        }
    }

    @Test
    void healthEndpointsReportWhenANodeIsUnsafeToStop() throws Exception {
        try (var cluster = ProcessCluster.start(withMetrics("health", 3))) {
            cluster.createTopic("wool", 3, 3, Map.of("min.insync.replicas", "2"));
            await(1, "/health/caught-up", "^200 caught up");
            await(1, "/health/safe-to-stop", "^200 safe to stop");

            cluster.node(3).kill();
            await(
                    1,
                    "/health/safe-to-stop",
                    "^503 not safe to stop\n.*controllers \\[3].*\n.*min.insync.replicas: 3, such as wool-");
            await(1, "/metrics", "isrshrinks_total [1-9]");

            cluster.node(3).start();
            await(3, "/health/caught-up", "^200 caught up");
            await(1, "/health/safe-to-stop", "^200 safe to stop");
            await(1, "/metrics", "isrexpands_total [1-9]");

            cluster.node(2).kill();
            cluster.node(3).kill();
            await(1, "/health/ready?verbose", "^503 not ready\nNo active controller");
        }
    }

    @Test
    @SuppressWarnings("BanJNDI") // The port is that of this test's own node.
    void producerAppearsInClientMetricsAndInApacheMBeans() throws Exception {
        int jmx = Ports.free();
        var spec = withMetrics("mbeans", 1)
                .with("offsets.topic.num.partitions", "1")
                .with("offsets.topic.replication.factor", "1")
                .withoutJvmReuse()
                .withEnvironment("JMX_PORT", String.valueOf(jmx))
                .withEnvironment(
                        "KAFKA_JMX_OPTS",
                        "-Dcom.sun.management.jmxremote.host=127.0.0.1 -Djava.rmi.server.hostname=127.0.0.1");
        try (var cluster = ProcessCluster.start(spec)) {
            cluster.createTopic("wool", 2, 1, Map.of());
            cluster.admin()
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "java"),
                            List.of(
                                    set("metrics", "*"),
                                    set("interval.ms", "200"),
                                    set("match", "client_software_name=apache-kafka-java"))))
                    .all()
                    .get();
            assertThrows(
                    ExecutionException.class,
                    cluster.admin().deleteTopics(List.of("silk")).all()::get);
            var bytes = new ByteArraySerializer();
            try (var producer = new KafkaProducer<>(
                    cluster.client(Map.of("client.id", "loom", "enable.metrics.push", "true")), bytes, bytes)) {
                for (int i = 0; i < 7; i++) {
                    producer.send(new ProducerRecord<>("wool", new byte[10])).get();
                }
                await(
                        1,
                        "/metrics",
                        "kafka_client_producer_topic_record_send_total\\{client_id=\"loom\".*topic=\"wool\"} 7.0");
            }
            cluster.admin()
                    .alterConsumerGroupOffsets(
                            "weavers", Map.of(new TopicPartition("wool", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            try (JMXConnector connector = JMXConnectorFactory.connect(
                    new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:%d/jmxrmi".formatted(jmx)))) {
                MBeanServerConnection beans = connector.getMBeanServerConnection();
                await(beans, "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec,topic=wool", "Count", 7L);
                await(beans, "kafka.server:type=ReplicaManager,name=LeaderCount", "Value", 3);
                await(beans, "kafka.server:type=group-coordinator-metrics", "offset-commit-count", 1.0);
                await(beans, "kafka.server:type=group-coordinator-metrics,state=Empty", "classic-group-count", 1L);
                await(beans, "kafka.log:type=Log,name=LogEndOffset,topic=__consumer_offsets,partition=0", "Value", 1L);
                await(beans, "kafka.cluster:type=Partition,name=AtMinIsr,topic=wool,partition=1", "Value", 1);
                await(beans, "kafka.network:type=RequestMetrics,name=RemoteTimeMs,request=DeleteTopics", "Count", 1L);
                await(
                        beans,
                        "kafka.server:type=DelayedOperationPurgatory,name=PurgatorySize,delayedOperation=Produce",
                        "Value",
                        0);
                Await.until(
                        "the log size MBean exists",
                        TIMEOUT,
                        () -> !missing(beans).contains("Size"));
                await(beans, "kafka.server:type=raft-metrics", "current-leader", 1);
                assertEquals(List.of(), missing(beans));
            }
        }
    }

    /** Returns the MBean names and attributes from the table in docs/reference/jmx.md that the node does not expose. */
    private static List<String> missing(MBeanServerConnection beans) throws Exception {
        List<String> missing = new ArrayList<>();
        List<String> rows = Files.readAllLines(Path.of("../docs/reference/jmx.md")).stream()
                .filter(line -> line.startsWith("| `kafka.") && !line.contains("only where"))
                .toList();
        assertTrue(rows.size() > 10, rows::toString);
        for (String row : rows) {
            String[] cells = row.replaceAll("[` ]", "").split("\\|");
            Set<String> wanted = new TreeSet<>(List.of(cells[2].split(",")));
            for (ObjectName bean : beans.queryNames(new ObjectName(cells[1] + ",*"), null)) {
                wanted.remove(String.valueOf(bean.getKeyProperty("name")));
                Stream.of(beans.getMBeanInfo(bean).getAttributes())
                        .forEach(attribute -> wanted.remove(attribute.getName()));
            }
            missing.addAll(wanted);
        }
        return missing;
    }

    private static void await(MBeanServerConnection beans, String name, String attribute, Object value) {
        Await.until(
                name + " to be " + value,
                TIMEOUT,
                () -> value.equals(beans.getAttribute(new ObjectName(name), attribute)));
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
