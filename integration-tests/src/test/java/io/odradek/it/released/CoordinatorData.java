package io.odradek.it.released;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.queue.ShareAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes the state that release 2 added: transactions, a share group, a streams group and a delegation token. */
final class CoordinatorData {
    static final String TRANSACTED = "transacted";
    static final String QUEUE = "queue";
    static final String SHARE_GROUP = "workers";

    /** The offsets of {@link #QUEUE} that the share group released; it accepted the others. */
    static final Set<Long> RELEASED = Set.of(3L, 4L, 8L);

    private static final int QUEUED = 10;
    private static final long FIRST_MS = 1_700_000_000_000L;
    private static final long HOUR_MS = 3_600_000;
    private static final Duration SOON = Duration.ofSeconds(60);

    private final ProcessCluster cluster;
    private int written;

    CoordinatorData(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    void write() throws Exception {
        transactions();
        shareGroup();
        streamsGroup();
        StoredTokens.create(cluster);
    }

    /** Two producers interleave commits and aborts across several segments, with a group's offsets in each. */
    private void transactions() throws Exception {
        cluster.createTopic(TRANSACTED, 1, 3, Map.of("retention.ms", "-1", "segment.ms", "" + 2 * HOUR_MS));
        try (var committing = transactional("committing");
                var aborting = transactional("aborting")) {
            for (int round = 1; round <= 3; round++) {
                committing.beginTransaction();
                aborting.beginTransaction();
                send(committing, TRANSACTED, "committed");
                send(aborting, TRANSACTED, "aborted");
                send(committing, TRANSACTED, "committed");
                sendOffset(committing, round);
                sendOffset(aborting, 100 + round);
                aborting.abortTransaction();
                committing.commitTransaction();
            }
        }
    }

    /** The version that opens the data must abort this transaction when it times out. */
    void leaveATransactionOpen() throws Exception {
        var producer = transactional("abandoned");
        try {
            producer.beginTransaction();
            send(producer, TRANSACTED, "open");
        } finally {
            // A graceful close would abort it.
            producer.close(Duration.ZERO);
        }
    }

    private KafkaProducer<String, String> transactional(String id) {
        var producer = producer(Map.of("transactional.id", id, "transaction.timeout.ms", "30000"));
        producer.initTransactions();
        return producer;
    }

    private KafkaProducer<String, String> producer(Map<String, String> settings) {
        return new KafkaProducer<>(cluster.client(settings), new StringSerializer(), new StringSerializer());
    }

    private void send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, 0, FIRST_MS + written * HOUR_MS, "key-" + written, value))
                .get();
        written++;
    }

    private void sendOffset(KafkaProducer<String, String> producer, long offset) {
        var strings = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(cluster.client(Map.of("group.id", "copiers")), strings, strings)) {
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("codec-none", 0), new OffsetAndMetadata(offset)),
                    consumer.groupMetadata());
        }
    }

    private void shareGroup() throws Exception {
        cluster.createTopic(QUEUE, 1, 3, Map.of("retention.ms", "-1"));
        try (var producer = producer(Map.of())) {
            for (int i = 0; i < QUEUED; i++) {
                send(producer, QUEUE, "task");
            }
        }
        ShareAdmin.fromEarliest(cluster.admin(), SHARE_GROUP, Map.of());
        var settings = cluster.client(Map.of("group.id", SHARE_GROUP, "share.acknowledgement.mode", "explicit"));
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(QUEUE));
            var seen = new HashSet<Long>();
            Await.until("every task is delivered", SOON, () -> {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    seen.add(record.offset());
                    consumer.acknowledge(
                            record,
                            RELEASED.contains(record.offset()) ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                }
                consumer.commitSync();
                return seen.size() == QUEUED;
            });
        }
    }

    /** A member registers a topology, receives its task and leaves. */
    private void streamsGroup() throws Exception {
        String group = "streamers";
        var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of("codec-lz4"));
        var request = new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("member")
                .setProcessId("process")
                .setRebalanceTimeoutMs((int) SOON.toMillis())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        try (var any = new RawConnection(cluster.node(1).config().kafkaPort());
                var coordinator = new RawConnection(any.call(
                                (short) 3,
                                new FindCoordinatorRequestData().setKey(group),
                                new FindCoordinatorResponseData())
                        .port())) {
            Await.until("the member has a task", SOON, () -> {
                var response = heartbeat(coordinator, request);
                request.setMemberEpoch(response.memberEpoch()).setTopology(null);
                return response.activeTasks() != null && !response.activeTasks().isEmpty();
            });
            heartbeat(coordinator, request.setMemberEpoch(-1));
        }
        cluster.admin()
                .alterStreamsGroupOffsets(group, Map.of(new TopicPartition("codec-lz4", 0), new OffsetAndMetadata(7)))
                .all()
                .get();
    }

    private static StreamsGroupHeartbeatResponseData heartbeat(
            RawConnection coordinator, StreamsGroupHeartbeatRequestData request) throws IOException {
        var response = coordinator.call((short) 0, request, new StreamsGroupHeartbeatResponseData());
        Errors.forCode(response.errorCode()).maybeThrow();
        return response;
    }
}
