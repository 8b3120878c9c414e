package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/** One node of Apache Kafka and one of Odradek with the same configuration, shared by all sequences. */
final class Servers implements AutoCloseable {
    static final int OFFSET_METADATA_BYTES = 16;

    private static final int BROKER_LOGGER = 8;

    record Server(int port, boolean isApache) {}

    private final ProcessCluster apache;
    private final ProcessCluster odradek;

    Servers(Distribution reference, Distribution underTest) {
        var starting = CompletableFuture.supplyAsync(() -> start(tuned(spec("differential-apache")), reference));
        odradek = start(spec("differential-odradek"), underTest);
        apache = starting.join();
    }

    static ClusterSpec spec(String name) {
        return ApacheKafka.spec(name, 1)
                .with("num.network.threads", "2")
                .with("num.partitions", "2")
                // Otherwise a topic that is created again continues the leader epochs of the deleted one.
                .with("deleted.topic.retention.ms", "0")
                .with("offset.metadata.max.bytes", Integer.toString(OFFSET_METADATA_BYTES))
                .with("max.incremental.fetch.session.cache.slots", "100000")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                // Unlike uniform, range has only one correct result.
                .with("group.consumer.assignors", "range,uniform")
                .with("group.streams.initial.rebalance.delay.ms", "0")
                .with("group.consumer.assignment.interval.ms", "0")
                .with("group.share.assignment.interval.ms", "0")
                .with("group.streams.assignment.interval.ms", "0")
                .with("group.consumer.assignor.offload.enable", "false")
                .with("group.share.assignor.offload.enable", "false")
                .with("group.streams.assignor.offload.enable", "false")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
    }

    private static ClusterSpec tuned(ClusterSpec spec) {
        return ApacheKafka.withFastStart(spec).with("controller.quorum.append.linger.ms", "0");
    }

    /** Starts the node, and waits until the internal topics exist and their coordinators are loaded. */
    static ProcessCluster start(ClusterSpec spec, Distribution distribution) {
        var cluster = ProcessCluster.start(spec, distribution);
        try (var session = new Session(server(cluster), "start-")) {
            if (!distribution.isOdradek()) {
                // At INFO level, Apache Kafka logs 30 kB for each sequence.
                session.probe(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        struct(
                                "resources",
                                struct(
                                        "resourceType",
                                        BROKER_LOGGER,
                                        "resourceName",
                                        "1",
                                        "configs",
                                        struct("name", "root", "value", "WARN"))));
            }
            for (int type = 0; type < 3; type++) {
                Struct find = struct("keyType", type, "coordinatorKeys", "group:" + Uuid.ONE_UUID + ":0");
                Session.await(
                        "internal topics",
                        () -> session.probe(ApiKeys.FIND_COORDINATOR, find)
                                .first("coordinators")
                                .succeeded());
            }
            // Uses up producer id 0, which is also the default of fields that have no value.
            Session.await(
                    "a producer id",
                    () -> session.probe(ApiKeys.INIT_PRODUCER_ID, struct("transactionalId", null))
                            .succeeded());
            session.awaitMetadata();
            Session.await(
                    "coordinators",
                    () -> session.probe(ApiKeys.LIST_GROUPS, struct()).succeeded()
                            && session.probe(ApiKeys.LIST_TRANSACTIONS, struct())
                                    .succeeded());
        }
        return cluster;
    }

    static Server server(ProcessCluster cluster) {
        return new Server(
                cluster.node(1).config().kafkaPort(), !cluster.distribution().isOdradek());
    }

    Server apache() {
        return server(apache);
    }

    Server odradek() {
        return server(odradek);
    }

    @Override
    public void close() {
        apache.end();
        odradek.close();
    }
}
