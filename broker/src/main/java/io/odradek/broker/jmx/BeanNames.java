package io.odradek.broker.jmx;

import io.odradek.broker.jmx.Reading.As;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which MBeans stand for which metric. A series' labels become further keys of its MBean's name. */
final class BeanNames {
    /**
     * @param metric as {@code broker.metrics} names it, without {@code _total}
     */
    record Name(String metric, String bean, Supplier<Reading> reading) {}

    private static final String BUSY = "kafka_network_socketserver_busy_seconds";
    private static final String OF_REQUESTS = "kafka.network:type=RequestMetrics";

    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager";
    private static final String SERVER = "kafka.server:type=KafkaServer";
    private static final String SESSIONS = "kafka.server:type=FetchSessionCache";
    private static final String APP = "kafka.server:type=app-info";
    private static final String GROUPS = "kafka.server:type=group-coordinator-metrics";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController";

    /** Exporters expect these two keys, and sum over them. */
    private static final String SOCKETS = "kafka.server:type=socket-server-metrics,listener=ALL,networkProcessor=0";

    private static final Map<String, List<Name>> BY_METRIC = Stream.of(
                    ofNode(), ofTraffic(), ofReplicas(), ofLogs(), ofCoordinators(), ofControllers())
            .flatMap(List::stream)
            .flatMap(names -> names)
            .collect(Collectors.groupingBy(Name::metric));

    private BeanNames() {}

    static List<Name> of(String metric) {
        return BY_METRIC.getOrDefault(metric, List.of());
    }

    private static List<Stream<Name>> ofNode() {
        return List.of(
                gauges(SERVER, As.BYTE, "BrokerState"),
                gauges(SERVER, As.TEXT, "ClusterId"),
                gauges(SERVER, As.LONG, "linux-disk-read-bytes linux-disk-write-bytes"),
                attributes(APP, As.LONG, "start-time-ms StartTimeMs"),
                attributes(APP, As.TEXT, "version"),
                attribute("kafka_server_app_info_version_by_id", APP, As.TEXT, "Version"),
                attribute(
                        "kafka_server_metadata_offset",
                        "kafka.server:type=broker-metadata-metrics",
                        As.LONG,
                        "last-applied-record-offset"),
                one(
                        BUSY,
                        "kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent",
                        () -> Reading.idle(true)),
                one(
                        BUSY,
                        "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent",
                        () -> Reading.idle(false)));
    }

    private static List<Stream<Name>> ofTraffic() {
        return List.of(
                meters(TOPICS, "messages", "MessagesIn"),
                meters(TOPICS, "bytes", "BytesIn BytesOut BytesRejected ReplicationBytesIn ReplicationBytesOut"),
                meters(
                        TOPICS,
                        "requests",
                        "TotalProduceRequests FailedProduceRequests TotalFetchRequests FailedFetchRequests"),
                meters(OF_REQUESTS, "requests", "Requests Errors"),
                words("TotalTimeMs LocalTimeMs RemoteTimeMs ResponseQueueTimeMs")
                        .flatMap(name -> histogram(OF_REQUESTS, name)),
                gauges("kafka.server:type=DelayedOperationPurgatory", As.INT, "PurgatorySize NumDelayedOperations"),
                gauges(SESSIONS, As.INT, "NumIncrementalFetchSessions"),
                gauges(SESSIONS, As.LONG, "NumIncrementalFetchPartitionsCached"),
                meters(SESSIONS, "evictions", "IncrementalFetchSessionEvictions"),
                attribute(
                        "kafka_network_memory_requests_bytes",
                        "kafka.network:type=SocketServer,name=MemoryPoolUsed",
                        As.LONG,
                        "Value"),
                attribute("kafka_network_connections", SOCKETS, As.DOUBLE, "connection-count"),
                ofSockets("kafka_network_connections_accepted", "connection-creation"),
                ofSockets("kafka_server_socket_server_metrics_failed_authentication", "failed-authentication"),
                ofSockets("kafka_network_bytes_in", "incoming-byte"),
                ofSockets("kafka_network_bytes_out", "outgoing-byte"));
    }

    private static List<Stream<Name>> ofReplicas() {
        return List.of(
                gauges(
                        REPLICAS,
                        As.INT,
                        "PartitionCount LeaderCount OfflineReplicaCount ReassigningPartitions ProducerIdCount"),
                gauges(REPLICAS, As.INT, "UnderReplicatedPartitions UnderMinIsrPartitionCount AtMinIsrPartitionCount"),
                meters(REPLICAS, "shrinks", "IsrShrinks"),
                meters(REPLICAS, "expands", "IsrExpands"),
                gauges(
                        "kafka.cluster:type=Partition",
                        As.INT,
                        "UnderReplicated UnderMinIsr AtMinIsr ReplicasCount InSyncReplicasCount"),
                gauges("kafka.cluster:type=Partition", As.LONG, "LastStableOffsetLag"),
                gauges("kafka.server:type=ReplicaFetcherManager", As.LONG, "MaxLag"),
                gauges("kafka.server:type=FetcherLagMetrics", As.LONG, "ConsumerLag"),
                attribute(
                        "kafka_server_leader_replication_byte_rate",
                        "kafka.server:type=LeaderReplication",
                        As.DOUBLE,
                        "byte-rate"),
                attribute(
                        "kafka_server_follower_replication_byte_rate",
                        "kafka.server:type=FollowerReplication",
                        As.DOUBLE,
                        "byte-rate"));
    }

    private static List<Stream<Name>> ofLogs() {
        return List.of(
                gauges("kafka.log:type=Log", As.LONG, "Size LogStartOffset LogEndOffset"),
                gauges("kafka.log:type=Log", As.INT, "NumLogSegments"),
                gauges("kafka.log:type=LogManager", As.INT, "OfflineLogDirectoryCount LogDirectoryOffline"),
                gauges("kafka.log:type=LogCleanerManager", As.INT, "max-dirty-percent uncleanable-partitions-count"),
                gauges("kafka.log:type=LogCleanerManager", As.LONG, "time-since-last-run-ms"),
                gauges("kafka.log:type=LogCleaner", As.INT, "max-clean-time-secs"),
                timer("kafka.log:type=LogFlushStats", "LogFlushRateAndTimeMs"));
    }

    private static List<Stream<Name>> ofCoordinators() {
        String loadTimes = "partition-load-time-max partition-load-time-avg";
        return List.of(
                gauges(
                        "kafka.coordinator.group:type=GroupMetadataManager",
                        As.LONG,
                        "NumOffsets NumGroups NumGroupsEmpty NumGroupsPreparingRebalance NumGroupsCompletingRebalance NumGroupsStable"),
                attributes(
                        GROUPS,
                        As.LONG,
                        "group-count classic-group-count consumer-group-count offset-count num-partitions"),
                attributes(GROUPS, As.DOUBLE, loadTimes),
                words("offset-commit group-completed-rebalance consumer-group-rebalance")
                        .map(name -> new Name(
                                metric(GROUPS, name),
                                GROUPS,
                                () -> Reading.sumAndRate(name + "-count", name + "-rate"))),
                attributes("kafka.server:type=transaction-coordinator-metrics", As.DOUBLE, loadTimes));
    }

    private static List<Stream<Name>> ofControllers() {
        return List.of(
                gauges(
                        CONTROLLER,
                        As.INT,
                        "ActiveControllerCount ActiveBrokerCount FencedBrokerCount ControlledShutdownBrokerCount"),
                gauges(
                        CONTROLLER,
                        As.INT,
                        "GlobalTopicCount GlobalPartitionCount OfflinePartitionsCount PreferredReplicaImbalanceCount"),
                gauges(CONTROLLER, As.LONG, "LastAppliedRecordOffset LastCommittedRecordOffset"),
                meters("kafka.controller:type=ControllerStats", "elections", "UncleanLeaderElections"),
                gauges("kafka.server:type=ControllerServer", As.TEXT, "ClusterId"),
                gauges("kafka.server:type=MetadataLoader", As.INT, "CurrentControllerId"),
                ofRaft(As.INT, "current-leader current-epoch number-of-voters"),
                ofRaft(As.END, "high-watermark log-end-offset"),
                ofRaft(As.TEXT, "current-state"));
    }

    private static Stream<Name> gauges(String type, As as, String names) {
        return words(names).flatMap(name -> attribute(metric(type, name), type + ",name=" + name, as, "Value"));
    }

    private static Stream<Name> meters(String type, String events, String names) {
        return words(names)
                .map(name ->
                        new Name(metric(type, name), type + ",name=" + name + "PerSec", () -> Reading.meter(events)));
    }

    private static Stream<Name> histogram(String type, String name) {
        String bean = type + ",name=" + name;
        return Stream.concat(
                one(metric(type, name), bean, Percentiles::new),
                words("Min Max StdDev")
                        .flatMap(part -> attribute(metric(type, name + "_" + part), bean, As.MILLISECONDS, part)));
    }

    private static Stream<Name> timer(String type, String name) {
        Stream<Supplier<Reading>> more =
                Stream.of(() -> Reading.meter("calls"), () -> (_, _) -> Map.of("LatencyUnit", TimeUnit.MILLISECONDS));
        return Stream.concat(
                histogram(type, name),
                more.map(reading -> new Name(metric(type, name), type + ",name=" + name, reading)));
    }

    private static Stream<Name> attributes(String bean, As as, String names) {
        return words(names).flatMap(name -> attribute(metric(bean, name), bean, as, name));
    }

    private static Stream<Name> ofRaft(As as, String names) {
        return words(names)
                .flatMap(name -> attribute(
                        metric("kafka_server_raftmetrics", name), "kafka.server:type=raft-metrics", as, name));
    }

    private static Stream<Name> ofSockets(String metric, String name) {
        return one(metric, SOCKETS, () -> Reading.sumAndRate(name + "-total", name + "-rate"));
    }

    private static Stream<Name> attribute(String metric, String bean, As as, String name) {
        Reading shared = Reading.attribute(name, as);
        return one(metric, bean, () -> shared);
    }

    private static Stream<Name> one(String metric, String bean, Supplier<Reading> reading) {
        return Stream.of(new Name(metric, bean, reading));
    }

    private static String metric(String type, String name) {
        return (type + "_" + name).replaceAll(":type=|[.-]", "_").toLowerCase(Locale.ROOT);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" "));
    }
}
