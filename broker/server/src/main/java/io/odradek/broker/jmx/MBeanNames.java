package io.odradek.broker.jmx;

import io.odradek.broker.jmx.AttributeReader.AttributeType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps each metric to the Apache Kafka MBeans that expose it. The labels of a series become additional keys of the
 * MBean's name.
 */
final class MBeanNames {
    /**
     * @param metric the Prometheus name, without {@code _total}
     */
    record Mapping(String metric, String bean, Supplier<AttributeReader> reader) {}

    private static final String BUSY = "kafka_network_socketserver_busy_seconds";
    private static final String OF_REQUESTS = "kafka.network:type=RequestMetrics";

    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager";
    private static final String SERVER = "kafka.server:type=KafkaServer";
    private static final String SESSIONS = "kafka.server:type=FetchSessionCache";
    private static final String APP = "kafka.server:type=app-info";
    private static final String GROUPS = "kafka.server:type=group-coordinator-metrics";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController";
    private static final String RAFT = "kafka.server:type=raft-metrics";
    private static final String RAFT_METRICS = "kafka_server_raftmetrics";

    /** Exporters expect these two keys and sum over them. */
    private static final String SOCKETS = "kafka.server:type=socket-server-metrics,listener=ALL,networkProcessor=0";

    private static final Map<String, List<Mapping>> BY_METRIC = Stream.of(
                    ofNode(), ofTraffic(), ofReplicas(), ofLogs(), ofTieredStorage(), ofCoordinators(), ofControllers())
            .flatMap(List::stream)
            .flatMap(names -> names)
            .collect(Collectors.groupingBy(Mapping::metric));

    private MBeanNames() {}

    static List<Mapping> of(String metric) {
        return BY_METRIC.getOrDefault(metric, List.of());
    }

    private static List<Stream<Mapping>> ofNode() {
        return List.of(
                gauges(SERVER, AttributeType.BYTE, "BrokerState"),
                gauges(SERVER, AttributeType.TEXT, "ClusterId"),
                gauges(SERVER, AttributeType.LONG, "linux-disk-read-bytes linux-disk-write-bytes"),
                attributes(APP, AttributeType.LONG, "start-time-ms StartTimeMs"),
                attributes(APP, AttributeType.TEXT, "version"),
                attribute("kafka_server_app_info_version_by_id", APP, AttributeType.TEXT, "Version"),
                attribute(
                        "kafka_server_metadata_offset",
                        "kafka.server:type=broker-metadata-metrics",
                        AttributeType.LONG,
                        "last-applied-record-offset"),
                one(
                        BUSY,
                        "kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent",
                        () -> AttributeReader.idle(true)),
                one(
                        BUSY,
                        "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent",
                        () -> AttributeReader.idle(false)));
    }

    private static List<Stream<Mapping>> ofTraffic() {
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
                gauges(
                        "kafka.server:type=DelayedOperationPurgatory",
                        AttributeType.INT,
                        "PurgatorySize NumDelayedOperations"),
                gauges(SESSIONS, AttributeType.INT, "NumIncrementalFetchSessions"),
                gauges(SESSIONS, AttributeType.LONG, "NumIncrementalFetchPartitionsCached"),
                meters(SESSIONS, "evictions", "IncrementalFetchSessionEvictions"),
                attribute(
                        "kafka_network_memory_requests_bytes",
                        "kafka.network:type=SocketServer,name=MemoryPoolUsed",
                        AttributeType.LONG,
                        "Value"),
                attribute("kafka_network_connections", SOCKETS, AttributeType.DOUBLE, "connection-count"),
                ofSockets("kafka_network_connections_accepted", "connection-creation"),
                ofSockets("kafka_server_socket_server_metrics_failed_authentication", "failed-authentication"),
                ofSockets("kafka_network_bytes_in", "incoming-byte"),
                ofSockets("kafka_network_bytes_out", "outgoing-byte"));
    }

    private static List<Stream<Mapping>> ofReplicas() {
        return List.of(
                gauges(
                        REPLICAS,
                        AttributeType.INT,
                        "PartitionCount LeaderCount OfflineReplicaCount ReassigningPartitions ProducerIdCount"),
                gauges(
                        REPLICAS,
                        AttributeType.INT,
                        "UnderReplicatedPartitions UnderMinIsrPartitionCount AtMinIsrPartitionCount"),
                meters(REPLICAS, "shrinks", "IsrShrinks"),
                meters(REPLICAS, "expands", "IsrExpands"),
                gauges(
                        "kafka.cluster:type=Partition",
                        AttributeType.INT,
                        "UnderReplicated UnderMinIsr AtMinIsr ReplicasCount InSyncReplicasCount"),
                gauges("kafka.cluster:type=Partition", AttributeType.LONG, "LastStableOffsetLag"),
                gauges("kafka.server:type=ReplicaFetcherManager", AttributeType.LONG, "MaxLag"),
                gauges("kafka.server:type=FetcherLagMetrics", AttributeType.LONG, "ConsumerLag"),
                attribute(
                        "kafka_server_leader_replication_byte_rate",
                        "kafka.server:type=LeaderReplication",
                        AttributeType.DOUBLE,
                        "byte-rate"),
                attribute(
                        "kafka_server_follower_replication_byte_rate",
                        "kafka.server:type=FollowerReplication",
                        AttributeType.DOUBLE,
                        "byte-rate"));
    }

    private static List<Stream<Mapping>> ofLogs() {
        return List.of(
                gauges("kafka.log:type=Log", AttributeType.LONG, "Size LogStartOffset LogEndOffset"),
                gauges("kafka.log:type=Log", AttributeType.INT, "NumLogSegments"),
                gauges("kafka.log:type=LogManager", AttributeType.INT, "OfflineLogDirectoryCount LogDirectoryOffline"),
                gauges(
                        "kafka.log:type=LogCleanerManager",
                        AttributeType.INT,
                        "max-dirty-percent uncleanable-partitions-count"),
                gauges("kafka.log:type=LogCleanerManager", AttributeType.LONG, "time-since-last-run-ms"),
                gauges("kafka.log:type=LogCleaner", AttributeType.INT, "max-clean-time-secs"),
                timer("kafka.log:type=LogFlushStats", "LogFlushRateAndTimeMs"));
    }

    private static List<Stream<Mapping>> ofTieredStorage() {
        return List.of(
                meters(TOPICS, "bytes", "RemoteCopyBytes RemoteFetchBytes"),
                meters(TOPICS, "requests", "RemoteCopyRequests RemoteFetchRequests RemoteDeleteRequests"),
                meters(TOPICS, "requests", "RemoteCopyErrors RemoteFetchErrors RemoteDeleteErrors"),
                meters(TOPICS, "requests", "BuildRemoteLogAuxStateRequests BuildRemoteLogAuxStateErrors"),
                gauges(TOPICS, AttributeType.LONG, "RemoteLogSizeBytes RemoteLogMetadataCount"),
                gauges(TOPICS, AttributeType.LONG, "RemoteCopyLagBytes RemoteCopyLagSegments"),
                gauges(TOPICS, AttributeType.LONG, "RemoteDeleteLagBytes RemoteDeleteLagSegments"),
                attributes(
                        "kafka.server:type=RemoteLogManager",
                        AttributeType.DOUBLE,
                        "remote-copy-throttle-time-avg remote-copy-throttle-time-max"
                                + " remote-fetch-throttle-time-avg remote-fetch-throttle-time-max"),
                meters("kafka.server:type=DelayedRemoteListOffsetsMetrics", "requests", "Expires"),
                attribute(
                        "odradek_tiered_queued_downloads",
                        "org.apache.kafka.storage.internals.log:type=RemoteStorageThreadPool,name=RemoteLogReaderTaskQueueSize",
                        AttributeType.INT,
                        "Value"));
    }

    private static List<Stream<Mapping>> ofCoordinators() {
        String loadTimes = "partition-load-time-max partition-load-time-avg";
        return List.of(
                gauges(
                        "kafka.coordinator.group:type=GroupMetadataManager",
                        AttributeType.LONG,
                        "NumOffsets NumGroups NumGroupsEmpty NumGroupsPreparingRebalance NumGroupsCompletingRebalance NumGroupsStable"),
                attributes(
                        GROUPS,
                        AttributeType.LONG,
                        "group-count classic-group-count consumer-group-count offset-count num-partitions"),
                attributes(GROUPS, AttributeType.DOUBLE, loadTimes),
                words("offset-commit group-completed-rebalance consumer-group-rebalance")
                        .map(name -> new Mapping(
                                metric(GROUPS, name),
                                GROUPS,
                                () -> AttributeReader.sumAndRate(name + "-count", name + "-rate"))),
                attributes("kafka.server:type=transaction-coordinator-metrics", AttributeType.DOUBLE, loadTimes));
    }

    private static List<Stream<Mapping>> ofControllers() {
        return List.of(
                gauges(
                        CONTROLLER,
                        AttributeType.INT,
                        "ActiveControllerCount ActiveBrokerCount FencedBrokerCount ControlledShutdownBrokerCount"),
                gauges(
                        CONTROLLER,
                        AttributeType.INT,
                        "GlobalTopicCount GlobalPartitionCount OfflinePartitionsCount PreferredReplicaImbalanceCount"),
                gauges(CONTROLLER, AttributeType.LONG, "LastAppliedRecordOffset LastCommittedRecordOffset"),
                meters("kafka.controller:type=ControllerStats", "elections", "UncleanLeaderElections"),
                gauges("kafka.server:type=ControllerServer", AttributeType.TEXT, "ClusterId"),
                gauges("kafka.server:type=MetadataLoader", AttributeType.INT, "CurrentControllerId"),
                ofRaft(AttributeType.INT, "current-leader current-vote current-epoch number-of-voters"),
                ofRaft(AttributeType.END, "high-watermark log-end-offset"),
                ofRaft(AttributeType.TEXT, "current-state"),
                words("append-records fetch-records")
                        .map(name -> new Mapping(
                                metric(RAFT_METRICS, name), RAFT, () -> AttributeReader.rate(name + "-rate"))),
                one(
                        metric(RAFT_METRICS, "commit-latency"),
                        RAFT,
                        () -> AttributeReader.recentMean("commit-latency-avg")),
                words("incoming-byte outgoing-byte request response")
                        .map(name -> new Mapping(
                                metric("kafka_server_raftchannelmetrics", name),
                                "kafka.server:type=raft-channel-metrics",
                                () -> AttributeReader.sumAndRate(name + "-total", name + "-rate"))));
    }

    private static Stream<Mapping> gauges(String type, AttributeType attributeType, String names) {
        return words(names)
                .flatMap(name -> attribute(metric(type, name), type + ",name=" + name, attributeType, "Value"));
    }

    private static Stream<Mapping> meters(String type, String events, String names) {
        return words(names)
                .map(name -> new Mapping(
                        metric(type, name), type + ",name=" + name + "PerSec", () -> AttributeReader.meter(events)));
    }

    private static Stream<Mapping> histogram(String type, String name) {
        String bean = type + ",name=" + name;
        return Stream.concat(
                one(metric(type, name), bean, PercentileAttributes::new),
                words("Min Max StdDev")
                        .flatMap(part ->
                                attribute(metric(type, name + "_" + part), bean, AttributeType.MILLISECONDS, part)));
    }

    private static Stream<Mapping> timer(String type, String name) {
        Stream<Supplier<AttributeReader>> more = Stream.of(
                () -> AttributeReader.meter("calls"), () -> (_, _) -> Map.of("LatencyUnit", TimeUnit.MILLISECONDS));
        return Stream.concat(
                histogram(type, name),
                more.map(reading -> new Mapping(metric(type, name), type + ",name=" + name, reading)));
    }

    private static Stream<Mapping> attributes(String bean, AttributeType attributeType, String names) {
        return words(names).flatMap(name -> attribute(metric(bean, name), bean, attributeType, name));
    }

    private static Stream<Mapping> ofRaft(AttributeType attributeType, String names) {
        return words(names).flatMap(name -> attribute(metric(RAFT_METRICS, name), RAFT, attributeType, name));
    }

    private static Stream<Mapping> ofSockets(String metric, String name) {
        return one(metric, SOCKETS, () -> AttributeReader.sumAndRate(name + "-total", name + "-rate"));
    }

    private static Stream<Mapping> attribute(String metric, String bean, AttributeType attributeType, String name) {
        AttributeReader shared = AttributeReader.attribute(name, attributeType);
        return one(metric, bean, () -> shared);
    }

    private static Stream<Mapping> one(String metric, String bean, Supplier<AttributeReader> reader) {
        return Stream.of(new Mapping(metric, bean, reader));
    }

    private static String metric(String type, String name) {
        return (type + "_" + name).replaceAll(":type=|[.-]", "_").toLowerCase(Locale.ROOT);
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" "));
    }
}
