package io.odradek.controller.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.ByteString;
import io.odradek.common.history.HistoryEvent;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.image.event.MetadataEvents;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.replica.AlterPartitions;
import io.odradek.controller.state.replica.AlterReassignments;
import io.odradek.controller.state.replica.AssignReplicasToDirs;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.log.partition.LogCondition;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.BatchCause;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Drives a controller state in tests: every decision commits immediately, and the test controls the clock. */
public final class ControllerHarness {
    public static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
    private static final BrokerSessionTimeouts SESSION_TIMEOUTS = new BrokerSessionTimeouts(9_000, 1_500);

    public final ControllerSettings settings;
    public final RandomGenerator random;
    public ControllerState state;
    public long nowMs = 1_000;
    public long offset;

    /** The records of the last command. */
    public List<MetadataRecord> last = new ArrayList<>();

    /** The events of all batches so far. */
    public final List<HistoryEvent> events = new ArrayList<>();

    /** The number of batches of the last command. */
    public int batches;

    /** Off in a test that sends the brokers' replica reports itself. */
    public boolean brokersReport = true;

    private final Map<Integer, UUID> incarnations = new HashMap<>();
    private final Map<Integer, Long> streams = new HashMap<>();
    private long nextStream;

    public ControllerHarness(Map<String, String> staticConfigs) {
        this(staticConfigs, new SplittableRandom(1));
    }

    public ControllerHarness(Map<String, String> staticConfigs, RandomGenerator random) {
        this(staticConfigs, random, 1 << 20);
    }

    /**
     * @param batchBytes the batch size of multi-batch commands
     */
    public ControllerHarness(Map<String, String> staticConfigs, RandomGenerator random, int batchBytes) {
        ControllerSettings defaults = ControllerSettings.of(CLUSTER_ID, staticConfigs);
        this.settings = new ControllerSettings(
                CLUSTER_ID,
                staticConfigs,
                defaults.sessionTimeouts(),
                defaults.features(),
                Map.of(),
                batchBytes,
                ByteString.EMPTY);
        this.random = random;
        this.state = new ControllerState(ClusterImage.EMPTY, settings, random, nowMs);
        run(ControllerState.bootstrap());
    }

    /** Three unfenced brokers 1, 2, 3 and min.insync.replicas as given. */
    public static ControllerHarness ofThree(int minInsyncReplicas) {
        ControllerHarness harness =
                new ControllerHarness(Map.of("min.insync.replicas", Integer.toString(minInsyncReplicas)));
        for (int id = 1; id <= 3; id++) {
            harness.join(id, "");
        }
        return harness;
    }

    public <R> R run(Command<R> command) {
        last = new ArrayList<>();
        batches = 0;
        @Nullable Command<R> next = command;
        while (true) {
            Decision<R> decision = state.completed(next.decide(state, nowMs, offset + 1));
            commit(decision);
            next = ControllerState.continuation(decision);
            if (next == null) {
                return decision.reply();
            }
        }
    }

    /** Commits only the first batch of {@code command}, as if Raft were too busy for the rest. */
    public void runOneBatch(Command<?> command) {
        last = new ArrayList<>();
        batches = 0;
        commit(state.completed(command.decide(state, nowMs, offset + 1)));
    }

    private void commit(Decision<?> decision) {
        List<MetadataRecord> records = decision.records();
        if (records.isEmpty()) {
            state.accept(decision);
            return;
        }
        ClusterImage before = state.image();
        ImageDelta delta = state.preview(decision, offset + 1, 1);
        offset++;
        batches++;
        last.addAll(records);
        BatchCause cause = state.causesOf(decision).toProto();
        state.accept(decision, delta);
        List<HistoryEvent> derived = MetadataEvents.change(before, delta.after(), records, cause, nowMs)
                .events()
                .get();
        assertLeaderChangesAreExplained(delta, derived);
        events.addAll(derived);
        assertEquals(before.apply(offset, 1, records), state.image());
    }

    private static void assertLeaderChangesAreExplained(ImageDelta delta, List<HistoryEvent> derived) {
        int changes = 0;
        for (ImageDelta.TopicDelta topic : delta.topics().values()) {
            for (ImageDelta.PartitionDelta partition : topic.partitions()) {
                @Nullable PartitionImage old = partition.before();
                @Nullable PartitionImage now = partition.after();
                changes += old != null && now != null && old.leader() != now.leader() ? 1 : 0;
            }
        }
        assertEquals(
                changes,
                derived.stream()
                        .filter(event -> event.kind().equals(HistoryEvent.LEADER_CHANGED))
                        .count());
        derived.forEach(event -> assertNotEquals(CauseCode.ISR_REQUEST.code(), event.cause(), event::toString));
    }

    /** Simulates a controller failover: the new one has the image, but no session streams. */
    public void takeover() {
        state = new ControllerState(state.image(), settings, random, nowMs);
        streams.clear();
    }

    public ClusterImage image() {
        return state.image();
    }

    public BrokerRegistration registration(int id, String rack, UUID incarnation, long previousEpoch) {
        return new BrokerRegistration(
                CLUSTER_ID,
                id,
                incarnation,
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "host" + id, 9092, "PLAINTEXT")),
                rack,
                List.of(new UUID(id, 1)),
                SESSION_TIMEOUTS,
                previousEpoch,
                false,
                nextStream++);
    }

    public BrokerRegistration.Reply register(BrokerRegistration registration) {
        return register(registration, false);
    }

    public BrokerRegistration.Reply register(BrokerRegistration registration, boolean hasStore) {
        BrokerRegistration.Reply reply = run(ControllerState.register(registration, List.of(), hasStore));
        if (!reply.error().isError()) {
            incarnations.put(registration.brokerId(), registration.incarnationId());
            streams.put(registration.brokerId(), registration.stream());
        }
        return reply;
    }

    /** Registers a broker of a release with these features, on this session stream. */
    public ApiError registerWith(int id, String rack, List<String> features, long stream) {
        BrokerRegistration plain = registration(id, rack, new UUID(id, stream), -1);
        return run(ControllerState.register(new BrokerRegistration(
                        plain.clusterId(),
                        id,
                        plain.incarnationId(),
                        plain.endpoints(),
                        plain.rack(),
                        plain.logDirs(),
                        new BrokerSessionTimeouts(3_600_000, 3_600_000),
                        -1,
                        false,
                        List.of(),
                        Map.of(),
                        features,
                        stream)))
                .error();
    }

    /** A new process of broker {@code id} registers and is unfenced. */
    public void join(int id, String rack) {
        UUID incarnation = new UUID(random.nextLong(), random.nextLong());
        BrokerRegistration.Reply reply = register(registration(id, rack, incarnation, -1));
        assertFalse(reply.error().isError(), () -> reply.error().message());
        assertFalse(heartbeat(id).fenced());
    }

    /** The same incarnation of broker {@code id} registers again. */
    public BrokerRegistration.Reply reattach(int id) {
        BrokerImage broker = broker(id);
        return register(registration(id, broker.rack(), incarnation(id), broker.epoch()));
    }

    public UUID incarnation(int id) {
        return Objects.requireNonNull(incarnations.get(id));
    }

    public long stream(int id) {
        return Objects.requireNonNull(streams.get(id));
    }

    public BrokerHeartbeat.Reply heartbeat(int id) {
        return heartbeat(id, false, false);
    }

    /** Some directories of {@code id} have failed. */
    public BrokerHeartbeat.Reply heartbeat(int id, List<UUID> offlineLogDirs) {
        return sendHeartbeat(
                id,
                stream -> new BrokerHeartbeat(id, stream, broker(id).epoch(), offset, false, false, offlineLogDirs));
    }

    /** Sends one heartbeat on that stream, without retrying. */
    public BrokerHeartbeat.Reply heartbeatOn(int id, long stream) {
        return run(ControllerState.heartbeat(
                new BrokerHeartbeat(id, stream, broker(id).epoch(), offset, false, false, List.of())));
    }

    /** Behaves like a broker: if its session has ended, registers again and repeats the heartbeat. */
    private BrokerHeartbeat.Reply sendHeartbeat(int id, LongFunction<BrokerHeartbeat> onStream) {
        BrokerHeartbeat.Reply reply = run(ControllerState.heartbeat(onStream.apply(streams.getOrDefault(id, -1L))));
        if (reply.error().code() != ErrorCode.REQUEST_TIMED_OUT) {
            reportLeaderless();
            return reply;
        }
        BrokerImage known = broker(id);
        register(new BrokerRegistration(
                CLUSTER_ID,
                id,
                known.incarnationId(),
                known.endpoints(),
                known.rack(),
                known.logDirs(),
                SESSION_TIMEOUTS,
                known.epoch(),
                false,
                nextStream++));
        reply = run(ControllerState.heartbeat(onStream.apply(stream(id))));
        reportLeaderless();
        return reply;
    }

    /** Each running broker reports its replicas of leaderless partitions. {@link #last} also gets the elections. */
    public void reportLeaderless() {
        if (!brokersReport || state.index().leaderless().isEmpty()) {
            return;
        }
        image().brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .forEach(broker -> state.sessions()
                        .reported()
                        .receive(broker.id(), broker.epoch(), reportsOf(broker.id()), nowMs));
        List<MetadataRecord> earlier = last;
        int earlierBatches = batches;
        run(ControllerState.recoverReplicas());
        last.addAll(0, earlier);
        batches += earlierBatches;
    }

    /** Its undamaged logs of leaderless partitions. Those that are eligible, or were, are the longest, and those being added the shortest. */
    public List<ReplicaReport> reportsOf(int id) {
        List<ReplicaReport> reports = new ArrayList<>();
        for (TopicImage topic : image().topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                if (partition.leader() == PartitionImage.NO_LEADER
                        && partition.replicas().contains(id)) {
                    long end = partition.eligibleLeaderReplicas().contains(id)
                                    || partition.lastKnownElr().contains(id)
                            ? 2
                            : partition.addingReplicas().contains(id) ? 0 : 1;
                    reports.add(new ReplicaReport(
                            topic.id(),
                            partition.partition(),
                            partition.leaderEpoch(),
                            LogCondition.COMPLETE,
                            end,
                            0,
                            0,
                            Map.of(),
                            false,
                            0));
                }
            }
        }
        return reports;
    }

    /** Broker {@code id} reports the directory of its replica of the topic's only partition. */
    public ApiError assign(int id, String topic, UUID directory) {
        UUID topicId = image().topic(topic).orElseThrow().id();
        return assign(id, List.of(new AssignReplicasToDirs.Item(topicId, 0, directory)))
                .getFirst();
    }

    public List<ApiError> assign(int id, List<AssignReplicasToDirs.Item> items) {
        return run(ControllerState.assignReplicas(
                        new AssignReplicasToDirs(id, broker(id).epoch(), items)))
                .results();
    }

    /** A new process with these directories registers and is unfenced. */
    public void join(int id, List<UUID> logDirs) {
        join(id, logDirs, Map.of());
    }

    /** The same, with their served offsets. */
    public BrokerRegistration.Reply join(int id, List<UUID> logDirs, Map<UUID, Long> served) {
        BrokerRegistration.Reply reply = registerFenced(id, logDirs, served);
        assertFalse(reportServedOffset(id, served.isEmpty() ? 0 : broker(id).epoch())
                .fenced());
        return reply;
    }

    /** Like {@link #join}, but the broker stays fenced. */
    public BrokerRegistration.Reply registerFenced(int id, List<UUID> logDirs, Map<UUID, Long> served) {
        BrokerRegistration r = registration(id, "", new UUID(random.nextLong(), random.nextLong()), -1);
        BrokerRegistration.Reply reply = register(new BrokerRegistration(
                r.clusterId(),
                id,
                r.incarnationId(),
                r.endpoints(),
                "",
                logDirs,
                r.sessionTimeouts(),
                -1,
                false,
                List.of(),
                served,
                r.features(),
                r.stream()));
        assertFalse(reply.error().isError(), () -> reply.error().message());
        return reply;
    }

    /** Sends a heartbeat with this served offset. */
    public BrokerHeartbeat.Reply reportServedOffset(int id, long served) {
        return sendHeartbeat(
                id,
                stream -> new BrokerHeartbeat(
                        id, stream, broker(id).epoch(), offset, false, false, List.of(), served, Set.of(), List.of()));
    }

    /** Cordons these directories of the broker. */
    public void cordon(int id, UUID... directories) {
        sendHeartbeat(
                id,
                stream -> new BrokerHeartbeat(
                        id,
                        stream,
                        broker(id).epoch(),
                        offset,
                        false,
                        false,
                        List.of(),
                        0,
                        Set.of(directories),
                        List.of()));
    }

    public BrokerHeartbeat.Reply heartbeat(int id, boolean wantFence, boolean wantShutdown) {
        return sendHeartbeat(
                id,
                stream -> new BrokerHeartbeat(
                        id, stream, broker(id).epoch(), offset, wantFence, wantShutdown, List.of()));
    }

    /** The process dies: all its streams end, and it is fenced. */
    public void die(int id) {
        boolean lost = false;
        for (long stream = 0; stream < nextStream; stream++) {
            lost |= killStream(id, stream);
        }
        if (lost) {
            run(ControllerState.fenceExpired());
            reportLeaderless();
        }
    }

    /** Ends a stream. If it was the broker's last, which the result tells, the probe finds its process dead. */
    public boolean killStream(int id, long stream) {
        boolean last = state.sessions().detach(id, stream, false);
        if (last) {
            state.markProcessDead(id, CauseCode.SESSION_CLOSED.because("broker " + id + " has died"));
        }
        return last;
    }

    public void create(String topic, int... replicas) {
        createWith(topic, Map.of(), replicas);
    }

    /** One partition with these replicas. */
    public void createWith(String topic, Map<String, String> configs, int... replicas) {
        CreateTopics.Result result = run(ControllerState.createTopics(new CreateTopics(
                        List.of(new CreateTopics.NewTopic(
                                topic,
                                -1,
                                -1,
                                List.of(new CreateTopics.Assignment(0, ints(replicas))),
                                new HashMap<>(configs))),
                        false)))
                .getFirst();
        assertEquals(ErrorCode.NONE, result.error().code(), result.error().message());
    }

    public static List<Integer> ints(int... values) {
        List<Integer> list = new ArrayList<>();
        Arrays.stream(values).forEach(list::add);
        return list;
    }

    /** Reassigns partition 0 to {@code replicas}; none cancels the reassignment. */
    public ErrorCode reassign(String topic, int... replicas) {
        return run(ControllerState.alterReassignments(new AlterReassignments(
                        true,
                        List.of(new AlterReassignments.Item(topic, 0, replicas.length == 0 ? null : ints(replicas))))))
                .results()
                .getFirst()
                .code();
    }

    public BrokerImage broker(int id) {
        @Nullable BrokerImage broker = image().brokers().get(id);
        return Objects.requireNonNull(broker);
    }

    public TopicImage topic(String name) {
        return image().topic(name).orElseThrow();
    }

    public PartitionImage partition(String topic) {
        return topic(topic).partitions().get(0);
    }

    /** The leader requests a new ISR. */
    public AlterPartitions.Result alterIsr(String topic, int... isr) {
        PartitionImage partition = partition(topic);
        return alter(new AlterPartitions.Item(
                topic(topic).id(),
                0,
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                Arrays.stream(isr)
                        .mapToObj(id -> new AlterPartitions.Member(id, -1))
                        .toList(),
                partition.recovering()));
    }

    public AlterPartitions.Result alter(AlterPartitions.Item item) {
        int leader = image().partition(item.topicId(), 0).orElseThrow().leader();
        return run(ControllerState.alterPartitions(
                        new AlterPartitions(leader, broker(leader).epoch(), List.of(item))))
                .partitions()
                .getFirst();
    }

    public ApiError alterConfig(ConfigResource resource, String key, AlterConfigs.Kind kind, @Nullable String value) {
        return run(ControllerState.alterConfigs(new AlterConfigs(
                        List.of(new AlterConfigs.Item(resource, List.of(new AlterConfigs.Operation(key, kind, value)))),
                        false,
                        false)))
                .getFirst()
                .error();
    }
}
