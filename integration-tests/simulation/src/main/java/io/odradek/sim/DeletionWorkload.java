package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no replica serves a record that a confirmed DeleteRecords request has removed, whatever is elected. Records are known by their
 * values, because an unclean election can give their offsets to others. Its writers may stay silent for long after a failure, because a
 * leader that has written nothing does not outrank a deposed one.
 */
final class DeletionWorkload implements ClusterChecker {
    private static final long MS = 1_000_000;
    private static final String TOPIC = "trimmed";
    private static final String LOSSY_TOPIC = "lossy-trimmed";
    private static final int PARTITIONS = 3;

    private final List<SimHost> hosts;
    /** The offset of the newest metadata when each deletion was confirmed. A broker that is cut off below that cannot know of it. */
    private final Map<RecordId, Long> deleted = new HashMap<>();

    private ClusterImage latest = ClusterImage.EMPTY;
    private int creating;
    private boolean stopped;

    DeletionWorkload(List<SimHost> hosts) {
        this.hosts = hosts;
    }

    static boolean ownsTopic(String name) {
        return name.equals(TOPIC) || name.equals(LOSSY_TOPIC);
    }

    void begin(Supplier<SimClient> clients, int replicas, boolean uncleanElections) {
        create(clients, TOPIC, replicas, Map.of());
        if (uncleanElections) {
            create(
                    clients,
                    LOSSY_TOPIC,
                    2,
                    Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
        }
    }

    private void create(Supplier<SimClient> clients, String topic, int replicas, Map<String, String> configs) {
        creating++;
        new TopicAdmin(clients.get(), new ClientHistory() {}).create(topic, PARTITIONS, replicas, configs, () -> {
            creating--;
            for (int partition = 0; partition < PARTITIONS; partition++) {
                var at = new SimPartition(topic, partition);
                new Writer(clients.get(), at).step();
                new Deleter(clients.get(), at).step();
            }
        });
    }

    boolean isSetUp() {
        return creating == 0;
    }

    void stop() {
        stopped = true;
    }

    @Override
    public void metadataApplied(ClusterImage image) {
        latest = image.offset() > latest.offset() ? image : latest;
    }

    private void later(SimClient client, long msMax, Runnable step) {
        if (!stopped) {
            client.after(client.random().nextLong(msMax) * MS, step);
        }
    }

    private int leaderOrAny(SimClient client, SimPartition at) {
        return latest.topic(at.topic())
                .map(topic -> topic.partitions().get(at.partition()).leader())
                .filter(leader -> leader >= 0)
                .orElseGet(client::anyBroker);
    }

    /** -1 if the broker is down. */
    private long metadataOffset(int broker) {
        return hosts.stream()
                .filter(host -> host.id() == broker)
                .map(SimHost::broker)
                .filter(Objects::nonNull)
                .mapToLong(core -> core.view().current().offset())
                .findFirst()
                .orElse(-1);
    }

    private static RecordId idOf(LogRecord record) {
        return RecordId.read(Objects.requireNonNull(record.value()).duplicate());
    }

    /** Writes with acks=1, so that it goes on while the followers are already dead. */
    private final class Writer {
        private final SimClient client;
        private final SimPartition at;
        private long sent;

        Writer(SimClient client, SimPartition at) {
            this.client = client;
            this.at = at;
        }

        void step() {
            var batch = new BatchBuilder()
                    .add(
                            ShareGroupPlan.BEGIN_MS + client.nowNanos() / MS,
                            null,
                            new RecordId(client.host(), sent++).bytes());
            var data = List.of(new PartitionProduceData(at.partition(), new ByteRecords(batch.build())));
            client.call(
                    leaderOrAny(client, at),
                    new ProduceRequest(
                            null, (short) 1, 1_000, List.of(new TopicProduceData(at.topic(), Uuids.ZERO, data))),
                    12,
                    body -> next(((ProduceResponse) body)
                                    .responses()
                                    .getFirst()
                                    .partitionResponses()
                                    .getFirst()
                                    .errorCode()
                            == 0),
                    _ -> next(false));
        }

        private void next(boolean succeeded) {
            later(client, succeeded || client.random().nextInt(4) > 0 ? 200 : 60_000, this::step);
        }
    }

    /** Reads a replica from its start. If that is the leader, it sometimes deletes what it has read. */
    private final class Deleter {
        private final SimClient client;
        private final SimPartition at;

        Deleter(SimClient client, SimPartition at) {
            this.client = client;
            this.at = at;
        }

        void step() {
            boolean deletes = client.random().nextInt(3) == 0;
            int broker = deletes ? leaderOrAny(client, at) : client.anyBroker();
            ClusterImage before = latest;
            fetch(broker, 0, records -> {
                // An emptied log is elected by other rules, so most deletions leave a record.
                int count = client.random().nextInt(20) == 0
                        ? records.size()
                        : client.random().nextInt(records.size() / 2 + 1);
                if (deletes && count > 0) {
                    delete(broker, records.subList(0, count), before);
                } else {
                    next();
                }
            });
        }

        private void next() {
            later(client, 500, this::step);
        }

        private void fetch(int broker, long offset, Consumer<List<LogRecord>> then) {
            var partition = FetchPartition.builder()
                    .partition(at.partition())
                    .fetchOffset(offset)
                    .partitionMaxBytes(1 << 16)
                    .build();
            var request = FetchRequest.builder()
                    .maxBytes(1 << 20)
                    .sessionEpoch(-1)
                    .topics(List.of(FetchTopic.builder()
                            .topic(at.topic())
                            .partitions(List.of(partition))
                            .build()))
                    .build();
            long known = metadataOffset(broker);
            client.call(
                    broker,
                    request,
                    12,
                    body -> {
                        var topics = ((FetchResponse) body).responses();
                        var data = topics.isEmpty()
                                ? null
                                : topics.getFirst().partitions().getFirst();
                        if (data == null) {
                            next();
                        } else if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()
                                && data.logStartOffset() > offset) {
                            fetch(broker, data.logStartOffset(), then);
                        } else {
                            var records = FetchedRecords.decode(data.records(), offset, null)
                                    .records();
                            records.forEach(record -> requireNotDeleted(record, broker, known));
                            then.accept(records);
                        }
                    },
                    _ -> next());
        }

        private void requireNotDeleted(LogRecord record, int broker, long metadataOffset) {
            @Nullable Long confirmedAt = deleted.get(idOf(record));
            if (confirmedAt != null && confirmedAt <= metadataOffset) {
                throw new Violation(
                        DeletionWorkload.class,
                        "broker %d served offset %d of %s, whose deletion was confirmed; the leader is %d, and the last unclean election began epoch %d"
                                .formatted(
                                        broker,
                                        record.offset(),
                                        at,
                                        stateIn(latest).leader(),
                                        stateIn(latest).uncleanLeaderEpoch()));
            }
        }

        /** @param before the newest metadata before the records were read */
        private void delete(int broker, List<LogRecord> records, ClusterImage before) {
            var partition =
                    new DeleteRecordsPartition(at.partition(), records.getLast().offset() + 1);
            boolean wasCurrent = metadataOffset(broker) >= before.offset();
            client.call(
                    broker,
                    new DeleteRecordsRequest(List.of(new DeleteRecordsTopic(at.topic(), List.of(partition))), 2_000),
                    2,
                    body -> {
                        short error = ((DeleteRecordsResponse) body)
                                .topics()
                                .getFirst()
                                .partitions()
                                .getFirst()
                                .errorCode();
                        // Otherwise the request may have deleted other records at the same offsets.
                        if (error == 0 && wasCurrent && uncleanEpoch(before) == uncleanEpoch(latest)) {
                            long confirmedAt = committedOffset();
                            records.forEach(record -> deleted.putIfAbsent(idOf(record), confirmedAt));
                        }
                        next();
                    },
                    _ -> next());
        }

        private PartitionImage stateIn(ClusterImage image) {
            return image.topic(at.topic()).orElseThrow().partitions().get(at.partition());
        }

        private int uncleanEpoch(ClusterImage image) {
            return image.topic(at.topic())
                    .map(topic -> topic.partitions().get(at.partition()).uncleanLeaderEpoch())
                    .orElse(-1);
        }
    }

    /** A controller may have committed metadata that no broker has yet. */
    private long committedOffset() {
        return hosts.stream()
                .map(SimHost::controller)
                .filter(Objects::nonNull)
                .mapToLong(controller -> controller.committed().offset())
                .reduce(latest.offset(), Math::max);
    }
}
