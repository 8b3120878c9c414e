package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.jmx.KafkaMBeanRegistry;
import io.odradek.testing.FreePort;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.DoublePredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and MBeans of tiered storage, on a node with a directory store. */
final class TieredMetricsTest {
    private static final int RECORD_BYTES = 600_000;

    @Test
    void metricsFollowUploadsAndDeletions(@TempDir Path directory) throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.properties(directory, FreePort.next());
        properties.put("remote.log.storage.system.enable", "true");
        properties.put("remote.log.backup.interval.ms", "-1");
        try (Node node = TestNode.start(properties)) {
            Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort("PLAINTEXT"));
            try (Admin admin = Admin.create(client);
                    var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
                var topic = new NewTopic("wool", 1, (short) 1)
                        .configs(Map.of(
                                "remote.storage.enable", "true",
                                "remote.log.copy.disable", "true",
                                "segment.bytes", "1048576"));
                admin.createTopics(List.of(topic)).all().get();
                for (int i = 0; i < 4; i++) {
                    producer.send(new ProducerRecord<>("wool", new byte[RECORD_BYTES]))
                            .get();
                }
                await(node, "remotecopylagsegments", value -> value == 3);
                double sealed = await(node, "remotecopylagbytes", value -> (int) value / RECORD_BYTES == 3);

                set(admin, ConfigResource.Type.TOPIC, "wool", "remote.log.copy.disable", "false");
                await(node, "remotelogsizebytes", value -> value == sealed);
                await(node, "remotecopybytes_total", value -> value == sealed);
                await(node, "remotecopylagbytes", value -> value == 0);
                await(node, "remotelogmetadatacount", value -> value == 1);

                admin.deleteRecords(Map.of(new TopicPartition("wool", 0), RecordsToDelete.beforeOffset(3)))
                        .all()
                        .get();
                await(node, "remotelogsizebytes", value -> value == 0);
                await(node, "remotedeletelagbytes", value -> value == sealed);
                set(admin, ConfigResource.Type.BROKER, "", "remote.log.delete.grace.ms", "0");
                await(node, "remotedeletelagbytes", value -> value == 0);
                await(node, "remotedeleterequests_total", value -> value == 2);

                assertEquals(Set.of(), missingBeans(TestNode.scrape(node)));
                admin.deleteTopics(List.of("wool")).all().get();
                await(node, "remotecopybytes_total", Double::isNaN);
            }
        }
    }

    private static void set(Admin admin, ConfigResource.Type type, String name, String key, String value)
            throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change)))
                .all()
                .get();
    }

    private static double await(Node node, String metric, DoublePredicate expected) throws Exception {
        String series = "kafka_server_brokertopicmetrics_" + metric + "{topic=\"wool\"} ";
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            double value = TestNode.scrape(node)
                    .lines()
                    .filter(line -> line.startsWith(series))
                    .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                    .findFirst()
                    .orElse(Double.NaN);
            if (expected.test(value)) {
                return value;
            }
            assertTrue(System.nanoTime() - deadline < 0, series + value);
            Thread.sleep(50);
        }
    }

    /** The names in the tiered storage rows of docs/reference/jmx.md for which the scrape's metrics give no MBean. */
    private static Set<String> missingBeans(String scraped) throws Exception {
        MetricSnapshots.Builder metrics = MetricSnapshots.builder();
        Pattern.compile("(?m)^([a-z_]*(?:remote|tiered)[a-z_]*?)(_total)? (\\S+)$")
                .matcher(scraped)
                .results()
                .forEach(series -> {
                    double value = Double.parseDouble(series.group(3));
                    metrics.metricSnapshot(
                            series.group(2) == null
                                    ? GaugeSnapshot.builder()
                                            .name(series.group(1))
                                            .dataPoint(GaugeDataPointSnapshot.builder()
                                                    .value(value)
                                                    .build())
                                            .build()
                                    : CounterSnapshot.builder()
                                            .name(series.group(1))
                                            .dataPoint(CounterDataPointSnapshot.builder()
                                                    .value(value)
                                                    .build())
                                            .build());
                });
        MBeanServer beans = MBeanServerFactory.newMBeanServer();
        new KafkaMBeanRegistry(beans).refresh(metrics.build(), 0);
        List<String> rows = Files.readAllLines(Path.of("../../docs/reference/jmx.md")).stream()
                .filter(line -> line.contains("only where tiered storage"))
                .toList();
        assertFalse(rows.isEmpty());
        Set<String> missing = new TreeSet<>();
        for (String row : rows) {
            List<String> cells = List.of(row.replaceAll("[` ]", "").split("\\|", -1));
            missing.addAll(List.of(cells.get(2).split(",", -1)));
            for (ObjectName bean : beans.queryNames(new ObjectName(cells.get(1) + ",*"), null)) {
                missing.remove(String.valueOf(bean.getKeyProperty("name")));
                Stream.of(beans.getMBeanInfo(bean).getAttributes()).forEach(found -> missing.remove(found.getName()));
            }
        }
        return missing;
    }
}
