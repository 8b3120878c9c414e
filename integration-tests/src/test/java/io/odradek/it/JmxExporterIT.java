package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Site;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The Prometheus JMX exporter, as an agent and without a JMX port, serves the metrics of Strimzi's dashboards. */
@ExtendWith(LogTails.class)
@SideBySide
final class JmxExporterIT {
    /** Maps MBeans to the names that the dashboards query. */
    private static final String RULES = """
            lowercaseOutputName: true
            includeObjectNames: ["kafka.*:*"]
            rules:
            - pattern: 'kafka.server<type=raft-(channel-)?metrics><>([a-z-]+-total):'
              name: kafka_server_raftchannelmetrics_$2
              type: COUNTER
            - pattern: 'kafka.server<type=raft-metrics><>([a-z-]+): -?\\d'
              name: kafka_server_raftmetrics_$1
            - pattern: 'kafka.server<type=socket-server-metrics, listener=(\\w+), networkProcessor=\\d+><>connection-count'
              name: kafka_server_socket_server_metrics_connection_count
              labels: {listener: $1}
            - pattern: 'kafka.(\\w+)<type=(\\w+), name=(\\w+)Percent><>(Value|MeanRate)'
              name: kafka_$1_$2_$3_percent
            - pattern: 'kafka.(\\w+)<type=(\\w+), name=(\\w+)PerSec(?:, topic=([^,]+))?><>Count'
              name: kafka_$1_$2_$3_total
              type: COUNTER
              labels: {topic: $4}
            - pattern: 'kafka.(\\w+)<type=(\\w+), name=([\\w-]+)(?:, topic=([^,]+), partition=(\\d+))?><>Value: \\d'
              name: kafka_$1_$2_$3
              labels: {topic: $4, partition: $5}
            """;

    /** These have a positive value on some node of a healthy cluster that is written to. */
    private static final List<String> POSITIVE = List.of(
            "kafka_controller_kafkacontroller_activecontrollercount",
            "kafka_log_log_size",
            "kafka_network_socketserver_networkprocessoravgidle_percent",
            "kafka_server_brokertopicmetrics_bytesin_total",
            "kafka_server_brokertopicmetrics_messagesin_total",
            "kafka_server_brokertopicmetrics_totalfetchrequests_total",
            "kafka_server_brokertopicmetrics_totalproducerequests_total",
            "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent",
            "kafka_server_raftchannelmetrics_incoming_byte_total",
            "kafka_server_raftchannelmetrics_outgoing_byte_total",
            "kafka_server_raftchannelmetrics_request_total",
            "kafka_server_raftchannelmetrics_response_total",
            "kafka_server_raftmetrics_append_records_rate",
            "kafka_server_raftmetrics_commit_latency_avg",
            "kafka_server_raftmetrics_current_epoch",
            "kafka_server_raftmetrics_current_leader",
            "kafka_server_raftmetrics_current_vote",
            "kafka_server_raftmetrics_fetch_records_rate",
            "kafka_server_raftmetrics_high_watermark",
            "kafka_server_raftmetrics_log_end_offset",
            "kafka_server_replicamanager_leadercount",
            "kafka_server_replicamanager_partitioncount",
            "kafka_server_socket_server_metrics_connection_count");

    private static final List<String> PRESENT = List.of(
            "kafka_cluster_partition_atminisr",
            "kafka_cluster_partition_underminisr",
            "kafka_controller_controllerstats_uncleanleaderelections_total",
            "kafka_controller_kafkacontroller_offlinepartitionscount",
            "kafka_server_brokertopicmetrics_bytesout_total",
            "kafka_server_brokertopicmetrics_failedfetchrequests_total",
            "kafka_server_brokertopicmetrics_failedproducerequests_total",
            "kafka_server_replicamanager_underreplicatedpartitions",
            "jvm_threads_current");

    /** Only where the kernel accounts I/O by process. */
    private static final List<String> DISK_IO = List.of(
            "kafka_server_kafkaserver_linux_disk_read_bytes", "kafka_server_kafkaserver_linux_disk_write_bytes");

    @Test
    void everyKafkaPanelGetsData(@TempDir Path directory) throws Exception {
        Path agent = Path.of("target/agents/jmx_prometheus_javaagent.jar").toAbsolutePath();
        assertTrue(Files.exists(agent), agent + " is missing: run mvn package");
        Path rules = Files.writeString(directory.resolve("kafka.yml"), RULES);
        int port = Ports.free();
        var spec = ClusterSpec.combined("jmx-exporter", 2).at((node, home) -> {
            String options = "%s -javaagent:%s=127.0.0.%d:%d:%s"
                    .formatted(System.getenv().getOrDefault("KAFKA_OPTS", ""), agent, node, port, rules);
            return new Site("127.0.0.1", List.of(), Map.of("KAFKA_OPTS", options), home.resolve("data"));
        });
        var bytes = new ByteArraySerializer();
        try (var cluster = ProcessCluster.start(spec);
                var producer = new KafkaProducer<>(cluster.client(Map.of()), bytes, bytes);
                HttpClient http = HttpClient.newHttpClient()) {
            cluster.createTopic("wool", 2, 2, Map.of());
            producer.send(new ProducerRecord<>("wool", new byte[10])).get();

            Set<String> missing = new TreeSet<>(POSITIVE);
            missing.addAll(PRESENT);
            if (Files.isReadable(Path.of("/proc/self/io"))) {
                missing.addAll(DISK_IO);
            }
            Await.until("the exporters serve every metric", Duration.ofSeconds(90), () -> {
                Thread.sleep(500); // A scrape is expensive.
                var nodes = List.of(scrape(http, 1, port), scrape(http, 2, port));
                nodes.forEach(node -> node.forEach((name, value) -> {
                    if (value > 0 || !POSITIVE.contains(name)) {
                        missing.remove(name);
                    }
                }));
                if (!missing.isEmpty()) {
                    throw new IllegalStateException("Missing or zero: " + missing);
                }
                // Both votes of a quorum of two went to its leader.
                return nodes.stream()
                        .allMatch(node -> Objects.equals(
                                node.get("kafka_server_raftmetrics_current_leader"),
                                node.get("kafka_server_raftmetrics_current_vote")));
            });
        }
    }

    /** Returns the largest value of each metric. */
    private static Map<String, Double> scrape(HttpClient http, int node, int port) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.%d:%d/metrics".formatted(node, port)))
                .build();
        Map<String, Double> values = new TreeMap<>();
        http.send(request, HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.matches("[a-z].* [-+0-9.E]+"))
                .forEach(line -> values.merge(
                        line.split("[{ ]", 2)[0],
                        Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)),
                        Math::max));
        return values;
    }
}
