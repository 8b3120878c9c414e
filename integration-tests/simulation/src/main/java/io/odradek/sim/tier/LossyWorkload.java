package io.odradek.sim.tier;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.check.ReplicaInspector;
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
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * Writes and reads a tiered topic that allows unclean elections. It may lose acknowledged records, but never uploaded
 * ones: below the end of the head that it knows, a leader neither appends nor serves anything but the bucket's records.
 */
public final class LossyWorkload {
    static final SimPartition PARTITION = new SimPartition("lossy", 0);

    private static final long MS = 1_000_000;
    private static final Map<String, String> CONFIGS = Map.of(
            "remote.storage.enable", "true", "unclean.leader.election.enable", "true", "min.insync.replicas", "1");

    private final SimClient client;
    private final List<SimHost> hosts;
    private final ClientHistory uploads;
    private long sent;
    private boolean stopped;

    /** @param uploads compares the records that are read with the uploaded ones */
    LossyWorkload(SimClient client, List<SimHost> hosts, ClientHistory uploads) {
        this.client = client;
        this.hosts = hosts;
        this.uploads = uploads;
    }

    /** Also true for the topics of other workloads that allow unclean elections. */
    public static boolean ownsTopic(String name) {
        return name.startsWith(PARTITION.topic());
    }

    /** Two replicas, because the only in-sync one then fails more often. */
    void create(Runnable done) {
        new TopicAdmin(client, new ClientHistory() {}).create(PARTITION.topic(), 1, 2, CONFIGS, () -> {
            done.run();
            later(false);
        });
    }

    void stop() {
        stopped = true;
    }

    private void later(boolean succeeded) {
        if (!succeeded) {
            client.refresh(List.of(PARTITION.topic()));
        }
        client.after(client.random().nextLong(20, 200) * MS, this::step);
    }

    private void step() {
        OptionalInt leader = client.leader(PARTITION);
        if (stopped) {
            return;
        }
        if (leader.isEmpty()) {
            later(false);
            return;
        }
        long floor = uploadedEnd(leader.getAsInt());
        if (floor > 0 && client.random().nextInt(3) == 0) {
            fetch(leader.getAsInt(), Math.max(0, floor - 1 - client.random().nextInt(20)), floor);
        } else {
            produce(leader.getAsInt(), floor);
        }
    }

    private long uploadedEnd(int broker) {
        long[] end = {0};
        ReplicaInspector.each(hosts.stream().filter(host -> host.id() == broker).toList(), (_, replica) -> {
            PartitionTier tier = replica.tier();
            RemoteLogHead head = tier == null ? null : tier.head();
            if (head != null && replica.topic().equals(PARTITION.topic())) {
                end[0] = head.endOffset();
            }
        });
        return end[0];
    }

    private void produce(int broker, long floor) {
        var batch = new BatchBuilder()
                .add(
                        ShareGroupPlan.BEGIN_MS + client.nowNanos() / MS,
                        null,
                        new RecordId(client.host(), sent++).bytes());
        var data = List.of(new PartitionProduceData(0, new ByteRecords(batch.build())));
        var request = new ProduceRequest(
                null, (short) 1, 1_000, List.of(new TopicProduceData(PARTITION.topic(), Uuids.ZERO, data)));
        client.call(
                broker,
                request,
                12,
                body -> {
                    var result = ((ProduceResponse) body)
                            .responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst();
                    if (result.errorCode() == 0 && result.baseOffset() < floor) {
                        throw violation("appended at offset " + result.baseOffset(), broker, floor);
                    }
                    later(result.errorCode() == 0);
                },
                _ -> later(false));
    }

    private void fetch(int broker, long offset, long floor) {
        client.call(
                broker,
                HistoryReader.fetchRequest(PARTITION, offset, 1 << 16).build(),
                12,
                body -> {
                    var data = ((FetchResponse) body)
                            .responses()
                            .getFirst()
                            .partitions()
                            .getFirst();
                    if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
                        throw violation("denied offset " + offset, broker, floor);
                    }
                    FetchedRecords.decode(data.records(), offset, null).records().stream()
                            .filter(record -> record.offset() < floor)
                            .forEach(record -> uploads.read(
                                    PARTITION, record.offset(), RecordId.read(Objects.requireNonNull(record.value()))));
                    later(data.errorCode() == 0);
                },
                _ -> later(false));
    }

    private static Violation violation(String what, int broker, long floor) {
        return new Violation(
                LossyWorkload.class,
                "broker %d %s of %s, although its head ended at %d".formatted(broker, what, PARTITION, floor));
    }
}
