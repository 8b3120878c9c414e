package io.odradek.broker.jmx;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which MBeans stand for which metric. A series' labels become further keys of its MBean's name. */
final class BeanNames {
    /**
     * @param metric as at {@code /metrics}, without {@code _total}
     */
    record Name(String metric, String bean, Supplier<Reading> reading) {}

    static final String REQUESTS = "kafka_network_requestmetrics_totaltime_seconds";
    private static final String BUSY = "kafka_network_socketserver_busy_seconds";
    private static final String OF_REQUESTS = "kafka.network:type=RequestMetrics";

    private static final Map<String, List<Name>> BY_METRIC = Stream.of(
                    gauges(
                            "kafka.server:type=ReplicaManager",
                            "PartitionCount LeaderCount UnderReplicatedPartitions UnderMinIsrPartitionCount AtMinIsrPartitionCount ReassigningPartitions OfflineReplicaCount"),
                    gauges(
                            "kafka.controller:type=KafkaController",
                            "ActiveControllerCount ActiveBrokerCount FencedBrokerCount GlobalTopicCount GlobalPartitionCount OfflinePartitionsCount PreferredReplicaImbalanceCount"),
                    gauges("kafka.server:type=KafkaServer", "BrokerState"),
                    gauges("kafka.log:type=LogManager", "OfflineLogDirectoryCount"),
                    meters(
                            "kafka.server:type=BrokerTopicMetrics",
                            "MessagesIn BytesIn BytesOut ReplicationBytesIn ReplicationBytesOut TotalProduceRequests FailedProduceRequests"),
                    meters("kafka.server:type=ReplicaManager", "IsrShrinks IsrExpands"),
                    meters("kafka.controller:type=ControllerStats", "UncleanLeaderElections"),
                    meters(OF_REQUESTS, "Errors"),
                    words("LocalTime RemoteTime ResponseQueueTime")
                            .map(stage -> new Name(
                                    metric(OF_REQUESTS, stage) + "_seconds",
                                    OF_REQUESTS + ",name=" + stage + "Ms",
                                    Reading::mean)),
                    words("current-leader current-epoch high-watermark log-end-offset")
                            .map(name -> attribute(
                                    "kafka_server_raftmetrics_" + name.replace('-', '_'), "raft-metrics", name)),
                    Stream.of(
                            new Name(REQUESTS, OF_REQUESTS + ",name=TotalTimeMs", Percentiles::new),
                            new Name(REQUESTS, OF_REQUESTS + ",name=RequestsPerSec", Reading::meter),
                            new Name(
                                    BUSY,
                                    "kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent",
                                    () -> Reading.idle(true)),
                            new Name(
                                    BUSY,
                                    "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent",
                                    () -> Reading.idle(false)),
                            attribute(
                                    "kafka_server_metadata_offset",
                                    "broker-metadata-metrics",
                                    "last-applied-record-offset"),
                            attribute("kafka_server_leader_replication_byte_rate", "LeaderReplication", "byte-rate"),
                            attribute(
                                    "kafka_server_follower_replication_byte_rate", "FollowerReplication", "byte-rate"),
                            ofSockets("kafka_network_connections", "connection-count"),
                            ofSockets("kafka_network_connections_accepted", "connection-creation-total"),
                            ofSockets("kafka_network_bytes_in", "incoming-byte-total"),
                            ofSockets("kafka_network_bytes_out", "outgoing-byte-total")))
            .flatMap(names -> names)
            .collect(Collectors.groupingBy(Name::metric));

    private BeanNames() {}

    static List<Name> of(String metric) {
        return BY_METRIC.getOrDefault(metric, List.of());
    }

    private static Stream<Name> gauges(String type, String names) {
        return words(names).map(name -> new Name(metric(type, name), type + ",name=" + name, Reading::gauge));
    }

    private static Stream<Name> meters(String type, String names) {
        return words(names)
                .map(name -> new Name(metric(type, name), type + ",name=" + name + "PerSec", Reading::meter));
    }

    private static Name attribute(String metric, String type, String attribute) {
        return new Name(metric, "kafka.server:type=" + type, () -> Reading.attribute(attribute));
    }

    /** Exporters expect these two keys, and sum over them. */
    private static Name ofSockets(String metric, String attribute) {
        return attribute(metric, "socket-server-metrics,listener=ALL,networkProcessor=0", attribute);
    }

    private static String metric(String type, String name) {
        return (type.replace(":type=", "_").replace('.', '_') + "_" + name).toLowerCase(Locale.ROOT);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" "));
    }
}
