package io.odradek.it;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Creates the topics and groups that {@code group-tool-situations.txt} refers to, on a single-node cluster. The members
 * only send heartbeats, so that their names and offsets are the same in every run.
 */
final class ToolGroups implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int LEAVE_EPOCH = -1;

    private final ScheduledExecutorService heartbeatExecutor = Executors.newSingleThreadScheduledExecutor();
    private final List<Member> members = new ArrayList<>();
    private final RawConnection node;
    private final Admin admin;
    private final String yarn;

    /**
     * @param suffix the suffix of this side's topic and group names
     */
    ToolGroups(int port, String suffix) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", "127.0.0.1:" + port);
        node = new RawConnection(port);
        admin = Admin.create(client);
        yarn = "yarn" + suffix;
        admin.createTopics(List.of(new NewTopic(yarn, 2, (short) 1), new NewTopic("felt" + suffix, 1, (short) 1)))
                .all()
                .get();
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(yarn, i % 2, "k" + i, "v" + i))
                        .get();
            }
            producer.send(new ProducerRecord<>("felt" + suffix, "v")).get();
        }
        commit("plain" + suffix);
        for (String group : List.of("queue", "spare", "idle", "read", "timed")) {
            admin.alterShareGroupOffsets(group + suffix, Map.of(partition(0), 1L, partition(1), 2L))
                    .all()
                    .get();
        }
        members.add(awaitAssignment(new ShareMember("busy" + suffix)));
        members.add(awaitAssignment(new StreamsMember("live" + suffix)));
        for (String group : List.of("app", "old", "gone")) {
            awaitAssignment(new StreamsMember(group + suffix)).leave();
            commit(group + suffix);
        }
        var repartition = new TopicPartition("gone" + suffix + "-words-repartition", 0);
        admin.alterConsumerGroupOffsets("gone" + suffix, Map.of(repartition, new OffsetAndMetadata(0)))
                .all()
                .get();
        members.forEach(member -> {
            var _ = heartbeatExecutor.scheduleWithFixedDelay(member::heartbeat, 1, 1, TimeUnit.SECONDS);
        });
    }

    private TopicPartition partition(int index) {
        return new TopicPartition(yarn, index);
    }

    private void commit(String group) throws ExecutionException, InterruptedException {
        var offsets = Map.of(partition(0), new OffsetAndMetadata(1), partition(1), new OffsetAndMetadata(2));
        admin.alterConsumerGroupOffsets(group, offsets).all().get();
    }

    private static Member awaitAssignment(Member member) {
        Await.until("a member has its assignment", TIMEOUT, member::heartbeat);
        member.heartbeat();
        return member;
    }

    /** Deletes all groups and topics, so that the other side does not list them. */
    @Override
    public void close() throws IOException {
        heartbeatExecutor.close();
        try (node;
                admin) {
            members.forEach(Member::leave);
            var groups = joined(admin.listGroups().all());
            joined(admin.deleteConsumerGroups(
                            groups.stream().map(GroupListing::groupId).toList())
                    .all());
            joined(admin.deleteTopics(joined(admin.listTopics().names())).all());
        }
    }

    private static <T> T joined(KafkaFuture<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    private <T extends ApiMessage> T call(int version, ApiMessage request, T response) {
        try {
            return node.call((short) version, request, response);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private sealed interface Member {
        /** Sends a heartbeat and returns whether the member has an assignment. */
        boolean heartbeat();

        void leave();
    }

    private final class ShareMember implements Member {
        private final ShareGroupHeartbeatRequestData request;

        ShareMember(String group) {
            request = new ShareGroupHeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId("sharer")
                    .setSubscribedTopicNames(List.of(yarn));
        }

        @Override
        public boolean heartbeat() {
            var response = call(1, request, new ShareGroupHeartbeatResponseData());
            Errors.forCode(response.errorCode()).maybeThrow();
            request.setMemberEpoch(response.memberEpoch());
            return response.assignment() != null
                    && !response.assignment().topicPartitions().isEmpty();
        }

        @Override
        public void leave() {
            request.setMemberEpoch(LEAVE_EPOCH);
            heartbeat();
        }
    }

    /** A member of a Streams application that repartitions its input and counts it. */
    private final class StreamsMember implements Member {
        private final StreamsGroupHeartbeatRequestData request;

        StreamsMember(String group) {
            String repartition = group + "-words-repartition";
            var reading = new Subtopology()
                    .setSubtopologyId("0")
                    .setSourceTopics(List.of(yarn))
                    .setRepartitionSinkTopics(List.of(repartition));
            var counting = new Subtopology()
                    .setSubtopologyId("1")
                    .setRepartitionSourceTopics(List.of(new TopicInfo().setName(repartition)))
                    .setStateChangelogTopics(List.of(new TopicInfo().setName(group + "-counts-changelog")));
            request = new StreamsGroupHeartbeatRequestData()
                    .setGroupId(group)
                    .setMemberId("streamer")
                    .setProcessId("process")
                    .setRebalanceTimeoutMs((int) TIMEOUT.toMillis())
                    .setTopology(new Topology().setSubtopologies(List.of(reading, counting)))
                    .setActiveTasks(List.of())
                    .setStandbyTasks(List.of())
                    .setWarmupTasks(List.of());
        }

        @Override
        public boolean heartbeat() {
            var response = call(0, request, new StreamsGroupHeartbeatResponseData());
            Errors.forCode(response.errorCode()).maybeThrow();
            request.setMemberEpoch(response.memberEpoch()).setTopology(null);
            if (response.activeTasks() != null) {
                request.setActiveTasks(response.activeTasks().stream()
                        .map(tasks -> new TaskIds()
                                .setSubtopologyId(tasks.subtopologyId())
                                .setPartitions(tasks.partitions()))
                        .toList());
            }
            return !request.activeTasks().isEmpty();
        }

        @Override
        public void leave() {
            request.setMemberEpoch(LEAVE_EPOCH);
            heartbeat();
        }
    }
}
