package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.runtime.LivenessProbe.Verdict;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.MetadataInvariants;
import io.odradek.controller.state.access.CreateAcls;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ControllerLoopTest {
    private static final ControllerSettings SETTINGS = ControllerSettings.of("cluster", Map.of());

    private final ManualShard shard = new ManualShard();
    private final ControllerLoop loop = new ControllerLoop(shard, SETTINGS, new SplittableRandom(1));
    private final Map<Integer, Verdict> verdicts = new HashMap<>();
    private final List<Integer> probed = new ArrayList<>();
    private final BrokerLivenessMonitor livenessMonitor = new BrokerLivenessMonitor(shard, loop, (broker, callback) -> {
        probed.add(broker.id());
        callback.accept(verdicts.getOrDefault(broker.id(), Verdict.UNKNOWN));
    });
    private final ScriptedRaft raft = new ScriptedRaft(loop);
    private long nextStream;

    @BeforeEach
    void lead() {
        loop.attach(raft);
        raft.gain(1);
        raft.commitAll();
    }

    private <R> List<CommandResult<R>> submit(Command<R> command) {
        List<CommandResult<R>> results = new ArrayList<>();
        loop.submit(command, results::add);
        return results;
    }

    private <R> R done(List<CommandResult<R>> results) {
        raft.commitAll();
        assertEquals(1, results.size());
        if (results.getFirst() instanceof CommandResult.Done<R>(R value)) {
            return value;
        }
        throw new AssertionError(results.toString());
    }

    private long join(int id) {
        long stream = nextStream++;
        BrokerRegistration.Reply reply = done(submit(ControllerState.register(new BrokerRegistration(
                "cluster",
                id,
                new UUID(id, id),
                List.of(new BrokerImage.Endpoint("P", "h", 1, "PLAINTEXT")),
                "",
                List.of(),
                new BrokerSessionTimeouts(9_000, 1_500),
                -1,
                false,
                List.of(),
                Map.of(),
                ReleaseLevels.OF_BROKER,
                stream))));
        assertFalse(reply.error().isError());
        done(heartbeat(id, stream));
        return stream;
    }

    private List<CommandResult<BrokerHeartbeat.Reply>> heartbeat(int id, long stream) {
        List<CommandResult<BrokerHeartbeat.Reply>> results = new ArrayList<>();
        loop.submitForSession(
                id,
                ControllerState.heartbeat(new BrokerHeartbeat(
                        id, stream, broker(id).epoch(), loop.committed().offset(), false, false, List.of())),
                _ -> true,
                () -> false,
                results::add);
        return results;
    }

    private static Command<List<CreateTopics.Result>> create(String name, int... replicas) {
        List<Integer> brokers = new ArrayList<>();
        for (int replica : replicas) {
            brokers.add(replica);
        }
        return ControllerState.createTopics(new CreateTopics(
                List.of(new CreateTopics.NewTopic(
                        name, -1, -1, List.of(new CreateTopics.Assignment(0, brokers)), Map.of())),
                false));
    }

    private PartitionImage partition(String topic) {
        return loop.committed().topic(topic).orElseThrow().partitions().get(0);
    }

    private BrokerImage broker(int id) {
        return Objects.requireNonNull(loop.committed().brokers().get(id));
    }

    @Test
    void callersThatHaveGoneDoNotPileUpBehindAStalledCommit() {
        join(1);
        var created = submit(create("t", 1));
        var waiting = submit(create("t", 1));
        List<CommandResult<List<CreateTopics.Result>>> gone = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            loop.submit(create("t", 1), () -> true, gone::add);
        }
        assertEquals(ErrorCode.NONE, done(created).getFirst().error().code());
        assertEquals(
                ErrorCode.TOPIC_ALREADY_EXISTS, done(waiting).getFirst().error().code());
        assertTrue(gone.size() < 20, () -> gone.size() + " were kept");
    }

    @Test
    void aResponseWaitsForTheCommit() {
        join(1);
        var results = submit(create("t", 1));
        assertTrue(results.isEmpty());
        assertTrue(loop.committed().topic("t").isEmpty());
        raft.commitAll();
        assertInstanceOf(CommandResult.Done.class, results.getFirst());
        assertTrue(loop.committed().topic("t").isPresent());
    }

    @Test
    void aResponseBasedOnAnUncommittedDecisionWaitsForItsCommit() {
        join(1);
        submit(create("t", 1));
        var second = submit(create("t", 1));
        assertTrue(second.isEmpty());
        raft.commitAll();
        assertEquals(1, second.size());
    }

    @Test
    void decisionsSeeWhatWasDecidedBeforeThemAndNotYetCommitted() {
        join(1);
        submit(create("t", 1));
        CreateTopics.Result second = done(submit(create("t", 1))).getFirst();
        assertTrue(second.error().message().contains("already exists"));
    }

    @Test
    void whatWasNotCommittedIsUndoneWhenLeadershipIsLost() {
        join(1);
        var results = submit(create("t", 1));
        raft.lose(2);
        assertEquals(new CommandResult.NotLeader<List<CreateTopics.Result>>(2, 2), results.getFirst());
        raft.truncate();
        raft.gain(3);
        raft.commitAll();
        assertTrue(loop.committed().topic("t").isEmpty());
        assertEquals("t", done(submit(create("t", 1))).getFirst().name());
        assertTrue(loop.committed().topic("t").isPresent());
    }

    @Test
    void whatTurnsOutCommittedAfterLeadershipWasLostCounts() {
        join(1);
        submit(create("t", 1));
        raft.lose(2);
        raft.commitAll();
        assertTrue(loop.committed().topic("t").isPresent());
        var results = submit(create("u", 1));
        assertEquals(new CommandResult.NotLeader<List<CreateTopics.Result>>(2, 2), results.getFirst());
    }

    @Test
    void aBusyLogLeavesNoTrace() {
        join(1);
        raft.busy = true;
        assertInstanceOf(CommandResult.Busy.class, submit(create("t", 1)).getFirst());
        raft.busy = false;
        assertTrue(!done(submit(create("t", 1))).getFirst().error().isError());
    }

    @Test
    void aFailingCommandDoesNotAffectOthers() {
        Command<String> broken = (state, now, next) -> {
            throw new IllegalStateException("bug");
        };
        assertEquals(new CommandResult.Failed<String>("bug"), submit(broken).getFirst());
        join(1);
    }

    @Test
    void aBatchThatViolatesAnInvariantStopsTheNode() {
        join(1);
        done(submit(create("t", 1)));
        byte[] foreign = MetadataBatch.newBuilder()
                .addRecords(MetadataRecords.fenced(1, broker(1).epoch() + 1))
                .build()
                .toByteArray();
        assertThrows(IllegalStateException.class, () -> loop.apply(99, 1, foreign));
        byte[] wrong = MetadataBatch.newBuilder()
                .addRecords(MetadataRecords.producerIds(1, 1, -5))
                .build()
                .toByteArray();
        assertThrows(MetadataInvariants.Violation.class, () -> loop.apply(99, 1, wrong));
    }

    @Test
    void aSnapshotRebuildsTheState() {
        join(1);
        done(submit(create("t", 1)));
        ControllerLoop other = new ControllerLoop(shard, SETTINGS, new SplittableRandom(2));
        other.restore(loop.committed().offset(), loop.committed().epoch(), loop.snapshot());
        assertEquals(loop.committed(), other.committed());
    }

    @Test
    void subscribersCatchUpAndThenReceiveNewChanges() {
        join(1);
        RecordingSubscriber early = new RecordingSubscriber();
        loop.subscribe(early, -1);
        assertEquals(loop.committed(), early.image);
        assertEquals(1, early.updates.size(), "a new subscriber gets a snapshot, not the history");
        var results = submit(create("t", 1));
        assertTrue(early.image.topic("t").isEmpty());
        done(results);
        assertEquals(loop.committed(), early.image);
        raft.lose(2);
        assertEquals(2, early.redirectedTo);
        RecordingSubscriber late = new RecordingSubscriber();
        loop.subscribe(late, -1);
        assertEquals(2, late.redirectedTo);
    }

    @Test
    void aSubscriberThatIsTooSlowForTheRecentChangesGetsASnapshotInParts() {
        join(1);
        RecordingSubscriber slow = new RecordingSubscriber();
        loop.subscribe(slow, -1);
        slow.credit = 0;
        int changes = slow.updates.size();
        for (int i = 0; i < 30; i++) {
            done(submit(ControllerState.createTopics(new CreateTopics(
                    List.of(new CreateTopics.NewTopic("t" + i, 9_000, 1, List.of(), Map.of())), false))));
        }
        assertEquals(changes, slow.updates.size());
        while (slow.image.offset() < loop.committed().offset()) {
            int before = slow.updates.size();
            slow.credit = 1;
            loop.pump(slow);
            assertEquals(before + 1, slow.updates.size(), "stuck");
        }
        assertTrue(slow.snapshotParts() > 1);
        slow.credit = 10;
        done(submit(create("last", 1)));
        assertTrue(slow.updates.getLast().hasChange());
        assertEquals(loop.committed(), slow.image);
    }

    @Test
    void aRestoredNodeServesSnapshotsToThoseBehindIt() {
        join(1);
        raft.lose(2);
        loop.restore(50, 2, loop.snapshot());
        raft.installed(50);
        raft.gain(3);
        RecordingSubscriber reader = new RecordingSubscriber();
        loop.subscribe(reader, 3);
        assertEquals(1, reader.snapshotParts());
        assertEquals(loop.committed(), reader.image);
        RecordingSubscriber current = new RecordingSubscriber();
        loop.subscribe(current, 50);
        assertTrue(current.updates.isEmpty());
    }

    @Test
    void aHeartbeatWaitsOnlyForBatchesThatConcernItsBroker() {
        long steady = join(1);
        long changed = join(2);
        submit(ControllerState.heartbeat(
                new BrokerHeartbeat(2, changed, broker(2).epoch(), 0, true, false, List.of())));
        var waiting = heartbeat(2, changed);
        for (int i = 0; i < 40; i++) {
            assertEquals(1, heartbeat(1, steady).size());
            shard.advanceMs(300);
        }
        assertEquals(List.of(), waiting, "its unfencing is not committed");
        assertFalse(done(waiting).fenced());
        assertFalse(broker(1).fenced() || broker(2).fenced(), "the wait does not count as silence");
    }

    @Test
    void aClosedStreamFencesOnlyOnceThePortRefuses() {
        long stream = join(1);
        join(2);
        verdicts.put(1, Verdict.ACCEPTED);
        livenessMonitor.streamEnded(1, stream, false);
        shard.advanceMs(100);
        raft.commitAll();
        assertFalse(broker(1).fenced());
        verdicts.put(1, Verdict.REFUSED);
        shard.advanceMs(150);
        raft.commitAll();
        assertTrue(broker(1).fenced());
    }

    @Test
    void aGoodbyeFencesEvenWhenTheLogWasBusyAtThatMoment() {
        long stream = join(1);
        join(2);
        done(submit(create("t", 1, 2)));
        raft.busy = true;
        livenessMonitor.streamEnded(1, stream, true);
        shard.advanceMs(200);
        raft.busy = false;
        shard.advanceMs(100);
        raft.commitAll();
        assertTrue(broker(1).fenced());
        assertEquals(2, partition("t").leader());
    }

    @Test
    void aNewLeaderImmediatelyFencesABrokerThatDiedWithItsController() {
        join(1);
        join(2);
        done(submit(create("t", 2, 1)));
        raft.lose(2);
        verdicts.put(2, Verdict.REFUSED);
        livenessMonitor.onPeerDied(2);
        raft.gain(3);
        shard.run();
        raft.commitAll();
        assertFalse(broker(2).fenced(), "its only successor may have failed with it");
        join(1);
        livenessMonitor.fenceExpired();
        raft.commitAll();
        assertTrue(broker(2).fenced());
        assertEquals(1, partition("t").leader());
    }

    @Test
    void aPeerThatIsSeenToBeGoneJustAfterTheTakeoverIsFencedThen() {
        join(1);
        join(2);
        raft.lose(2);
        raft.gain(3);
        verdicts.put(1, Verdict.ACCEPTED);
        verdicts.put(2, Verdict.REFUSED);
        List.of(1, 2, 7).forEach(livenessMonitor::onPeerDied);
        shard.run();
        raft.commitAll();
        assertTrue(broker(2).fenced());
        assertFalse(broker(1).fenced(), "only its Raft connection was reset");
    }

    @Test
    void theBrokerOfAnUnresponsiveFormerLeaderIsFencedEarly() {
        join(1);
        join(2);
        join(3);
        raft.lose(2);
        raft.gain(3);
        join(1);
        join(3);
        shard.advanceMs(200);
        livenessMonitor.testimonyReported(1, Map.of(2, false));
        raft.commitAll();
        assertTrue(!broker(2).fenced(), "the other witness may still reach it");
        livenessMonitor.testimonyReported(3, Map.of(2, false));
        raft.commitAll();
        assertTrue(broker(2).fenced());
        assertTrue(!broker(3).fenced());
    }

    @Test
    void aNewLeaderProbesMissingBrokersAndFencesOnlyThoseThatRefuse() {
        join(1);
        join(2);
        join(3);
        raft.lose(7);
        verdicts.put(1, Verdict.REFUSED);
        verdicts.put(2, Verdict.ACCEPTED);
        raft.gain(3);
        shard.advanceMs(299);
        assertTrue(probed.isEmpty());
        shard.advanceMs(10);
        raft.commitAll();
        assertEquals(List.of(1, 2, 3), probed.stream().sorted().toList());
        assertTrue(broker(1).fenced());
        assertTrue(!broker(2).fenced() && !broker(3).fenced());
        shard.advanceMs(60_000);
        raft.commitAll();
        assertTrue(!broker(2).fenced() && !broker(3).fenced(), "no second witness");
        assertTrue(probed.size() < 2 * 75, "about one probe per second");
    }

    @Test
    void aProbeResultOfAnEarlierTermIsIgnored() {
        join(1);
        verdicts.put(1, Verdict.REFUSED);
        raft.lose(2);
        raft.gain(3);
        raft.lose(2);
        shard.advanceMs(1000);
        raft.commitAll();
        assertTrue(!broker(1).fenced());
    }

    @Test
    void theTickDetectsAnExpiredSession() {
        join(1);
        shard.advanceMs(8_900);
        raft.commitAll();
        assertTrue(!broker(1).fenced());
        shard.advanceMs(200);
        raft.commitAll();
        assertTrue(broker(1).fenced());
    }

    @Test
    void aClusterWithAnotherIdIsNotTouched() {
        ControllerLoop foreign =
                new ControllerLoop(shard, ControllerSettings.of("other", Map.of()), new SplittableRandom(1));
        ScriptedRaft log = new ScriptedRaft(foreign);
        foreign.attach(log);
        foreign.restore(9, 1, loop.snapshot());
        IllegalStateException failure = assertThrows(IllegalStateException.class, () -> log.gain(2));
        assertTrue(String.valueOf(failure.getMessage()).contains("other"));
    }

    /** The callback runs during the heartbeat of an unrelated broker. */
    @Test
    void aFailingResponseCallbackDoesNotAffectOthers() {
        loop.whenPropagated(() -> {
            throw new IllegalStateException("no such caller");
        });
        loop.onBrokerHeartbeat();
    }

    @Test
    void subscribersBeyondTheLimitAreRefusedUntilOneLeaves() {
        long offset = loop.committed().offset();
        var admitted = Stream.generate(RecordingSubscriber::new).limit(4_096).toList();
        admitted.forEach(subscriber -> assertTrue(loop.subscribe(subscriber, offset)));
        var late = new RecordingSubscriber();
        assertFalse(loop.subscribe(late, -1));
        loop.unsubscribe(admitted.getFirst());
        assertTrue(loop.subscribe(late, -1));
        assertEquals(loop.committed(), late.image);
    }

    @Test
    void aChangeLargerThanARaftEntryIsRefusedAndLeavesNoTrace() {
        List<Acl> acls = IntStream.range(0, 300)
                .mapToObj(i -> new Acl(2, "t" + i, 3, "User:" + "a".repeat(30_000), "*", 3, 3))
                .toList();
        String result = submit(ControllerState.createAcls(new CreateAcls(acls))).toString();
        assertTrue(result.contains("split it into smaller requests"), result);
        done(submit(ControllerState.createAcls(new CreateAcls(acls.subList(0, 1)))));
        assertEquals(1, loop.committed().access().acls().size());
    }
}
