package io.odradek.broker.api.data;

import io.odradek.broker.fetch.FetchSessionCache;
import io.odradek.broker.fetch.FetchSessionLimits;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.config.TopicConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Creates the handlers of the APIs that access partitions and log directories. */
public final class DataApis {
    private DataApis() {}

    /**
     * Creates one fetch session cache per event loop.
     *
     * @param random seeds each event loop's generator of session ids
     */
    public static List<FetchSessionCache> sessions(
            ReplicaManager replicas, MetadataView metadata, BrokerConfig config, RandomGenerator random) {

        PartitionShards shards = replicas.shards();
        var limits = new FetchSessionLimits(config.get(ReplicationKeys.FETCH_SESSIONS), replicas.heapBytes());
        List<FetchSessionCache> sessions = new ArrayList<>(shards.count());
        for (int i = 0; i < shards.count(); i++) {
            sessions.add(new FetchSessionCache(
                    i,
                    replicas,
                    metadata,
                    new SplittableRandom(random.nextLong()),
                    limits,
                    config.get(ReplicationKeys.CLIENT_FETCH_BYTES)));
        }
        FetchSessionCache.linkPeers(sessions);
        return List.copyOf(sessions);
    }

    public static List<ApiHandler<?>> handlers(
            ReplicaManager replicas,
            MetadataView metadata,
            List<FetchSessionCache> sessions,
            TopicConfigs topicConfigs) {
        return List.of(
                new ProduceHandler(replicas, metadata, replicas.conversions()),
                new FetchHandler(replicas.shards(), sessions),
                new DeleteRecordsHandler(replicas, metadata, topicConfigs),
                new ListOffsetsHandler(replicas, metadata),
                new OffsetForLeaderEpochHandler(replicas, metadata),
                new WriteTxnMarkersHandler(replicas, metadata),
                new DescribeProducersHandler(replicas, metadata),
                new AlterReplicaLogDirsHandler(replicas, metadata),
                new DescribeLogDirsHandler(replicas));
    }
}
