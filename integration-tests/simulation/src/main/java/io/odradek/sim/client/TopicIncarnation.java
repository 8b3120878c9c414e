package io.odradek.sim.client;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataRequest.MetadataRequestTopic;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponsePartition;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Exercises one incarnation (topic id) of a topic: writes to it, then reads from the beginning until every acknowledged
 * record is found. It must contain no record of another incarnation.
 */
final class TopicIncarnation {
    private static final long MS = SimClient.MS;
    private static final short PRODUCE_VERSION = 13;
    private static final short FETCH_VERSION = 13;
    private static final short METADATA_VERSION = 12;
    private static final long NUMBERS_PER_INCARNATION = 1_000_000;

    private final SimClient client;
    private final ClientHistory history;
    private final String name;
    private final UUID id;
    private final int incarnation;
    private final BooleanSupplier stopWriting;
    private final Runnable onVerified;
    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final List<Partition> partitions = new ArrayList<>();
    private int reading;
    private boolean refreshing;

    /**
     * @param incarnation the number of this incarnation of the topic name, from 1
     * @param stopWriting whether to stop writing
     * @param onVerified called once, when every acknowledged record has been read
     */
    TopicIncarnation(
            SimClient client,
            ClientHistory history,
            String name,
            UUID id,
            int partitions,
            int incarnation,
            BooleanSupplier stopWriting,
            Runnable onVerified) {
        this.client = client;
        this.history = history;
        this.name = name;
        this.id = id;
        this.incarnation = incarnation;
        this.stopWriting = stopWriting;
        this.onVerified = onVerified;
        this.reading = partitions;
        for (int p = 0; p < partitions; p++) {
            this.partitions.add(new Partition(p));
        }
    }

    void begin() {
        partitions.forEach(Partition::write);
    }

    /** Lists the acknowledged records that have not been read yet. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("incarnation " + incarnation + " with id " + id);
        partitions.forEach(p -> text.append(", partition ")
                .append(p.partition)
                .append(" lacks ")
                .append(p.missing)
                .append(", last error ")
                .append(p.lastError));
        return text.toString();
    }

    /** Refreshes the leaders, unless a refresh is in flight. */
    private void refresh() {
        if (refreshing) {
            return;
        }
        refreshing = true;
        client.call(
                client.anyBroker(),
                MetadataRequest.builder()
                        .topics(List.of(
                                MetadataRequestTopic.builder().topicId(id).build()))
                        .allowAutoTopicCreation(false)
                        .build(),
                METADATA_VERSION,
                response -> {
                    refreshing = false;
                    var topic = ((MetadataResponse) response).topics().getFirst();
                    for (MetadataResponsePartition partition : topic.partitions()) {
                        leaders.put(partition.partitionIndex(), partition.leaderId());
                    }
                },
                reason -> refreshing = false);
    }

    private final class Partition {
        private final int partition;
        private final SortedSet<Long> missing = new TreeSet<>();
        private long next;
        private long position;
        private String lastError = "nothing";

        Partition(int partition) {
            this.partition = partition;
        }

        private void later(Runnable task, long ms) {
            client.after((ms + client.random().nextLong(ms + 1)) * MS, task);
        }

        private void retry(String reason, Runnable task) {
            lastError = reason;
            refresh();
            later(task, 100);
        }

        void write() {
            if (stopWriting.getAsBoolean()) {
                read();
                return;
            }
            int leader = leaders.getOrDefault(partition, -1);
            if (leader < 0) {
                retry("no leader known", this::write);
                return;
            }
            long number = incarnation * NUMBERS_PER_INCARNATION + next++;
            ByteBuffer batch = new BatchBuilder()
                    .add(1_750_000_000_000L + client.nowNanos() / MS, null, new RecordId(client.host(), number).bytes())
                    .build();
            client.call(
                    leader,
                    ProduceRequest.builder()
                            .transactionalId(null)
                            .acks((short) -1)
                            .timeoutMs(1500)
                            .topicData(List.of(TopicProduceData.builder()
                                    .topicId(id)
                                    .partitionData(List.of(new PartitionProduceData(partition, new ByteRecords(batch))))
                                    .build()))
                            .build(),
                    PRODUCE_VERSION,
                    response -> {
                        int code = ((ProduceResponse) response)
                                .responses()
                                .getFirst()
                                .partitionResponses()
                                .getFirst()
                                .errorCode();
                        if (code == 0) {
                            missing.add(number);
                            later(this::write, 30);
                        } else {
                            expect(ErrorCode.forCode((short) code));
                            retry(ErrorCode.forCode((short) code).name(), this::write);
                        }
                    },
                    reason -> retry(reason, this::write));
        }

        /** No client deletes the topic meanwhile, so unknown-topic errors only mean stale metadata. */
        private void expect(ErrorCode error) {
            switch (error) {
                case UNKNOWN_TOPIC_ID,
                        UNKNOWN_TOPIC_OR_PARTITION,
                        INCONSISTENT_TOPIC_ID,
                        NOT_LEADER_OR_FOLLOWER,
                        LEADER_NOT_AVAILABLE,
                        NOT_ENOUGH_REPLICAS,
                        NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                        REQUEST_TIMED_OUT,
                        KAFKA_STORAGE_ERROR,
                        OFFSET_OUT_OF_RANGE,
                        OFFSET_NOT_AVAILABLE -> {}
                default -> history.unexpected("incarnation %d of %s".formatted(incarnation, name), error.name());
            }
        }

        private void read() {
            int leader = leaders.getOrDefault(partition, -1);
            if (leader < 0) {
                retry("no leader known", this::read);
                return;
            }
            client.call(
                    leader,
                    FetchRequest.builder()
                            .maxWaitMs(300)
                            .minBytes(1)
                            .maxBytes(1 << 20)
                            .sessionId(0)
                            .sessionEpoch(-1)
                            .topics(List.of(FetchTopic.builder()
                                    .topicId(id)
                                    .partitions(List.of(FetchPartition.builder()
                                            .partition(partition)
                                            .currentLeaderEpoch(-1)
                                            .fetchOffset(position)
                                            .lastFetchedEpoch(-1)
                                            .partitionMaxBytes(1 << 16)
                                            .build()))
                                    .build()))
                            .build(),
                    FETCH_VERSION,
                    response -> read((FetchResponse) response),
                    reason -> retry(reason, this::read));
        }

        private void read(FetchResponse response) {
            if (response.errorCode() != 0 || response.responses().isEmpty()) {
                retry(ErrorCode.forCode(response.errorCode()).name(), this::read);
                return;
            }
            var part = response.responses().getFirst().partitions().getFirst();
            if (part.errorCode() != 0) {
                ErrorCode error = ErrorCode.forCode(part.errorCode());
                expect(error);
                retry(error.name(), this::read);
                return;
            }
            RecordDecoder.each(part.records(), this::found, () -> reportUnexpected("received a corrupt batch"));
            if (missing.isEmpty()) {
                if (--reading == 0) {
                    onVerified.run();
                }
            } else if (position >= part.highWatermark()) {
                // A deposed leader may have fewer records, so refresh the metadata and read again from the beginning.
                position = 0;
                retry("acknowledged records are missing", this::read);
            } else {
                later(this::read, 5);
            }
        }

        private void found(long offset, RecordId record) {
            if (record.writer() != client.host() || record.number() / NUMBERS_PER_INCARNATION != incarnation) {
                reportUnexpected(
                        "%s at offset %d belongs to another incarnation of the topic".formatted(record, offset));
            }
            missing.remove(record.number());
            position = Math.max(position, offset + 1);
        }

        private void reportUnexpected(String what) {
            history.unexpected("incarnation %d of %s-%d, id %s".formatted(incarnation, name, partition, id), what);
        }
    }
}
