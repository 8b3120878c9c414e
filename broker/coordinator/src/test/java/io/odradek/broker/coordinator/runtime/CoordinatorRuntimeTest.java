package io.odradek.broker.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.producer.TransactionalWriter;
import io.odradek.broker.support.ManualShard;
import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySink;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.ImageDelta;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One coordinator on a real log whose high watermark the test controls. */
final class CoordinatorRuntimeTest {
    private static final int REPLY_TIMEOUT_MS = 5_000;

    private final ManualShard shard = new ManualShard();
    private final ManualShard disk = new ManualShard();
    private final ScriptedPartition partition;
    private final List<Counters> machines = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private ShardCoordinators<Counters> coordinators;

    private final class EventKinds implements HistorySink {
        @Override
        public void record(HistoryEvent event) {
            events.add(event.kind());
        }

        @Override
        public void recordMetadata(MetadataChange change) {}

        @Override
        public void recordMetadataSnapshot(long offset) {}
    }

    CoordinatorRuntimeTest() throws LogException {
        partition = new ScriptedPartition();
        coordinators = coordinators(Compression.NONE, 1 << 20);
    }

    private ShardCoordinators<Counters> coordinators(Compression compression, int loadBytes) {
        return coordinators(new CoordinatorRuntimeSettings(loadBytes, REPLY_TIMEOUT_MS, compression));
    }

    private ShardCoordinators<Counters> coordinators(CoordinatorRuntimeSettings settings) {
        return new ShardCoordinators<>(
                shard,
                disk::execute,
                new CoordinatorKind<>(
                        "counters",
                        () -> {
                            machines.add(new Counters());
                            return machines.getLast();
                        },
                        CoordinatorRecord::readGroup,
                        false,
                        new EventKinds()),
                settings,
                _ -> null);
    }

    private void settle() {
        for (int i = 0; i < 10_000; i++) {
            shard.run();
            disk.run();
        }
    }

    /** Becomes the leader and loads the log. */
    private void lead() {
        coordinators.onBecomeLeader(partition);
        settle();
    }

    private void commitAll() {
        partition.highWatermark = partition.logEndOffset();
        coordinators.onHighWatermark(partition);
    }

    private Reply submit(CoordinatorAccess access, CoordinatorStep<Counters, Long> step) {
        Reply reply = new Reply();
        coordinators.submit(partition.key(), access, step, reply);
        return reply;
    }

    private Reply add(String name) {
        return add(name, 1);
    }

    private Reply add(String name, int records) {
        return submit(CoordinatorAccess.WRITE, (machine, to, now, out) -> machine.add(name, records, to, out));
    }

    private Reply get(String name) {
        return submit(CoordinatorAccess.READ, (machine, to, now, out) -> machine.get(name, to, out));
    }

    private Reply park() {
        return submit(CoordinatorAccess.READ, (machine, to, now, out) -> machine.park(to));
    }

    @Test
    void anEventWaitsForTheCommitBeyondTheResponsesTimeout() {
        lead();
        submit(CoordinatorAccess.WRITE, (machine, to, now, out) -> {
            machine.add("a", 1, to, out);
            out.report(new CoordinatorEvent(
                    EventKind.GROUP_DELETED, HistorySubject.group("a"), "", "", CoordinatorEvent.NO_CAUSE));
        });
        shard.run();
        shard.advanceMs(2 * REPLY_TIMEOUT_MS);
        assertEquals(List.of(), events);
        commitAll();
        assertEquals(List.of("group-deleted"), events);
    }

    @Test
    void aResponseWaitsUntilItsRecordsAreCommitted() {
        lead();
        Reply first = add("a");
        shard.run();
        assertEquals("", first.toString());
        Reply second = get("a");
        assertEquals("", second.toString(), "the state that it read is not committed either");
        commitAll();
        assertEquals("1", first.toString());
        assertEquals("1", second.toString());
        assertEquals("1", get("a").toString(), "nothing is left to wait for");
    }

    @Test
    void theLogStartsAtTheSnapshotOnceThatIsCommitted() {
        lead();
        add("a", 10);
        machines.getLast().snapshotDue = true;
        add("b", 5);
        shard.run();
        assertEquals(List.of(15, 2), partition.batches);
        partition.highWatermark = 15;
        coordinators.onHighWatermark(partition);
        assertEquals(0, partition.logStartOffset());
        commitAll();
        assertEquals(15, partition.logStartOffset());

        coordinators.onResign(partition);
        partition.newEpoch();
        lead();
        assertEquals(2, machines.getLast().replayed);
        assertEquals("[10, 5]", List.of(get("a"), get("b")).toString());
    }

    @Test
    void stepsOfOneIterationShareABatch() {
        lead();
        List<Reply> replies = List.of(add("a"), add("a"), add("b", 3), get("a"));
        assertEquals(List.of(), partition.batches, "the iteration is not over");
        shard.run();
        assertEquals(List.of(5), partition.batches);
        commitAll();
        assertEquals("[1, 2, 3, 2]", replies.toString());
    }

    @Test
    void aStepIsNeverSplitAndAFullBatchIsFollowedByAnother() {
        lead();
        add("a", 30_000);
        add("b", 30_000);
        add("c", 1);
        shard.run();
        assertEquals(60_001, partition.batches.stream().mapToInt(i -> i).sum());
        assertTrue(partition.batches.size() > 1, partition.batches::toString);
        assertEquals(0, partition.batches.getFirst() % 30_000, partition.batches::toString);
    }

    @Test
    void aResponseThatWaitsTooLongFailsAndTheStateStays() {
        lead();
        Reply late = add("a");
        shard.advanceMs(REPLY_TIMEOUT_MS - 1);
        assertEquals("", late.toString());
        shard.advanceMs(1);
        assertEquals("COORDINATOR_NOT_AVAILABLE", late.toString());
        commitAll();
        assertEquals("1", get("a").toString());
    }

    /** Once a transaction's outcome is decided, its markers must be sent, or it never ends. */
    @Test
    void aCommandRunsHoweverLateItIsCommitted() {
        lead();
        List<Object> executed = new ArrayList<>();
        ReplyTo<String> orders = new ReplyTo<>() {
            @Override
            public void send(String order) {
                executed.add(order);
            }

            @Override
            public void fail(ErrorCode error) {
                executed.add(error);
            }

            @Override
            public boolean neverTimesOut() {
                return true;
            }
        };
        Reply client = submit(CoordinatorAccess.WRITE, (machine, to, now, out) -> {
            machine.add("a", 1, to, out);
            out.reply(orders, "tell them");
        });
        shard.run();
        shard.advanceMs(10 * REPLY_TIMEOUT_MS);
        assertEquals("COORDINATOR_NOT_AVAILABLE", client.toString());
        assertEquals(List.of(), executed);
        commitAll();
        assertEquals(List.of("tell them"), executed);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void appendedStateIsLoadedByTheNextLeader(Compression compression) {
        ShardCoordinators<Counters> before = coordinators(compression, 100);
        before.onBecomeLeader(partition);
        settle();
        for (int i = 0; i < 500; i++) {
            String name = "n" + i % 7;
            Reply reply = new Reply();
            before.submit(
                    partition.key(),
                    CoordinatorAccess.WRITE,
                    (machine, to, now, out) -> machine.add(name, 1 + name.length() % 2, to, out),
                    reply);
            shard.run();
        }
        before.onResign(partition);
        partition.newEpoch();
        lead();
        assertEquals("", get("n3").toString(), "the last leader's records are not committed yet");
        commitAll();
        assertEquals("71", get("n3").toString());
        assertEquals(1, machines.getLast().loadedTimes);
    }

    @Test
    void requestsFailWithLoadInProgressWhileLoading() {
        lead();
        add("a");
        settle();
        coordinators.onResign(partition);
        partition.newEpoch();
        coordinators.onBecomeLeader(partition);
        assertEquals("COORDINATOR_LOAD_IN_PROGRESS", get("a").toString());
        settle();
        commitAll();
        assertEquals("1", get("a").toString());
    }

    @Test
    void aLongLogIsReplayedInManySlices() {
        lead();
        add("a", 100_000);
        settle();
        coordinators.onResign(partition);
        partition.newEpoch();
        coordinators.onBecomeLeader(partition);
        disk.run();
        shard.run();
        settle();
        commitAll();
        assertEquals("100000", get("a").toString());
        assertEquals(100_000, machines.getLast().replayed);
    }

    @Test
    void pendingRequestsFailWithNotCoordinatorWhenItMoves() {
        lead();
        Reply parked = park();
        shard.run();
        Reply uncommitted = add("a");
        shard.run();
        Reply unwritten = add("a");
        coordinators.onResign(partition);
        assertEquals("NOT_COORDINATOR", unwritten.toString());
        assertEquals("NOT_COORDINATOR", uncommitted.toString());
        assertEquals("NOT_COORDINATOR", parked.toString());
        assertEquals("NOT_COORDINATOR", get("a").toString());
        shard.run();
        assertEquals(List.of(1), partition.batches, "the unwritten step is dropped");
        shard.advanceMs(2 * REPLY_TIMEOUT_MS);
    }

    @Test
    void pendingRequestsFailInArrivalOrder() {
        lead();
        List<Integer> results = new ArrayList<>();
        List<Integer> arrived = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            int number = i;
            arrived.add(number);
            ReplyTo<Long> reply = new ReplyTo<>() {
                @Override
                public void send(Long response) {
                    throw new AssertionError("unexpected response: " + response);
                }

                @Override
                public void fail(ErrorCode error) {
                    results.add(number);
                }
            };
            coordinators.submit(
                    partition.key(), CoordinatorAccess.READ, (machine, to, now, out) -> machine.park(to), reply);
        }
        shard.run();
        coordinators.onResign(partition);
        assertEquals(arrived, results);
    }

    @Test
    void aParkedRequestIsCompletedByALaterStep() {
        lead();
        Reply parked = park();
        shard.advanceMs(100 * REPLY_TIMEOUT_MS);
        assertEquals("", parked.toString());
        add("a");
        shard.run();
        commitAll();
        assertEquals("1", parked.toString());
    }

    @Test
    void stateIsReloadedWhenAnAppendFails() {
        lead();
        add("a");
        shard.run();
        commitAll();
        partition.refuseNext = true;
        Reply refused = add("a");
        Reply readInTheSameIteration = get("a");
        Reply parked = park();
        shard.run();
        assertEquals("COORDINATOR_NOT_AVAILABLE", refused.toString());
        assertEquals("COORDINATOR_NOT_AVAILABLE", readInTheSameIteration.toString());
        assertEquals("COORDINATOR_NOT_AVAILABLE", parked.toString());
        settle();
        assertEquals("1", get("a").toString());
        partition.failNext = true;
        Reply failed = add("a");
        settle();
        assertEquals("COORDINATOR_NOT_AVAILABLE", failed.toString());
        shard.advanceMs(20);
        settle();
        assertEquals("1", get("a").toString());
        assertEquals(3, machines.size());
    }

    @Test
    void reloadsBackOffUntilAnAppendSucceeds() {
        lead();
        for (int ms = 0; ms < 3_000; ms += 20) {
            partition.failNext = true;
            add("a");
            settle();
            shard.advanceMs(20);
        }
        assertTrue(machines.size() <= 10, machines.size() + " loads in 3 s");

        partition.failNext = false;
        shard.advanceMs(1_000);
        settle();
        add("a");
        shard.run();
        commitAll();
        partition.failNext = true;
        add("a");
        settle();
        assertEquals("1", get("a").toString(), "the first reload after a successful append is immediate");
    }

    @Test
    void aStepThatThrowsLeavesNothingBehind() {
        lead();
        add("a");
        shard.run();
        commitAll();
        Reply broken = submit(CoordinatorAccess.WRITE, (machine, to, now, out) -> {
            machine.add("a", 1, to, out);
            throw new IllegalStateException("a bug, on purpose");
        });
        assertEquals("COORDINATOR_NOT_AVAILABLE", broken.toString());
        settle();
        assertEquals("1", get("a").toString());
        assertEquals(List.of(1), partition.batches);
    }

    @Test
    void writesAreRejectedWhileTooFewReplicasAreInSync() {
        lead();
        partition.enoughInSync = false;
        assertEquals("COORDINATOR_NOT_AVAILABLE", add("a").toString());
        assertEquals("0", get("a").toString());
        partition.enoughInSync = true;
        Reply again = add("a");
        shard.run();
        commitAll();
        assertEquals("1", again.toString());
    }

    @Test
    void timersAreDeferredWhileNothingCanBeCommitted() {
        lead();
        submit(CoordinatorAccess.READ, (machine, to, now, out) -> machine.setDeadline(50_000, to, out));
        shard.advanceMs(49_999);
        commitAll();
        assertEquals("0", get("timer").toString());
        partition.enoughInSync = false;
        shard.advanceMs(5_000);
        assertEquals("0", get("timer").toString());
        partition.enoughInSync = true;
        shard.advanceMs(1_000);
        commitAll();
        assertEquals("1", get("timer").toString());
    }

    @Test
    void anEarlierDeadlineReplacesALaterOne() {
        lead();
        submit(CoordinatorAccess.READ, (machine, to, now, out) -> machine.setDeadline(50_000, to, out));
        submit(CoordinatorAccess.READ, (machine, to, now, out) -> machine.setDeadline(10_000, to, out));
        shard.advanceMs(10_000);
        commitAll();
        assertEquals("1", get("timer").toString());
    }

    @Test
    void aResponseMayTriggerTheNextRequest() {
        lead();
        List<String> results = new ArrayList<>();
        coordinators.submit(
                partition.key(),
                CoordinatorAccess.WRITE,
                (machine, to, now, out) -> machine.add("a", 1, to, out),
                new ReplyTo<Long>() {
                    @Override
                    public void send(Long response) {
                        results.add("first " + response);
                        Reply next = get("a");
                        results.add("next " + next);
                        add("a");
                    }

                    @Override
                    public void fail(io.odradek.wire.api.ErrorCode error) {
                        results.add(error.name());
                    }
                });
        shard.run();
        commitAll();
        shard.run();
        commitAll();
        assertEquals(List.of("first 1", "next 1"), results);
        assertEquals("2", get("a").toString());
    }

    @Test
    void anUnreadableRecordMakesTheCoordinatorUnavailable() throws LogException {
        append(new BatchBuilder().add(1, key("a"), value(1)));
        append(new BatchBuilder().add(1, key("a"), ByteBuffer.wrap(new byte[] {0, 3, 1})));
        lead();
        assertEquals("COORDINATOR_NOT_AVAILABLE", get("a").toString());
        assertEquals("COORDINATOR_NOT_AVAILABLE", add("a").toString());
        coordinators.onResign(partition);
        assertEquals("NOT_COORDINATOR", get("a").toString());
    }

    @Test
    void aFailedLoadIsRetried() throws LogException {
        append(new BatchBuilder().add(1, key("a"), value(3)));
        partition.readsFailing = 2;
        lead();
        assertEquals("COORDINATOR_NOT_AVAILABLE", get("a").toString());
        shard.advanceMs(1_000);
        settle();
        assertEquals("COORDINATOR_NOT_AVAILABLE", get("a").toString());
        shard.advanceMs(2_000);
        settle();
        commitAll();
        assertEquals("3", get("a").toString());
    }

    @Test
    void aRecordThatFailsToReplayMakesTheCoordinatorUnavailable() throws LogException {
        append(new BatchBuilder().add(1, key("a"), value(-1)));
        lead();
        assertEquals("COORDINATOR_NOT_AVAILABLE", get("a").toString());
    }

    @Test
    void recordsOfUnknownTypesAreSkipped() throws LogException {
        append(new BatchBuilder().add(1, ByteBuffer.wrap(new byte[] {3, 3, 9}), value(1)));
        append(new BatchBuilder().add(1, key("a"), value(4)));
        lead();
        commitAll();
        assertEquals("4", get("a").toString());
    }

    @Test
    void onlyCommittedTransactionsAreLoaded() throws LogException {
        append(transactional(11, "a", 3));
        append(transactional(12, "b", 4));
        append(transactional(13, "c", 5));
        append(new BatchBuilder().add(1, key("a"), value(1)));
        marker(11, true);
        marker(12, false);
        lead();
        commitAll();
        assertEquals("3", get("a").toString());
        assertEquals("0", get("b").toString());
        assertEquals("0", get("c").toString());
    }

    @Test
    void transactionalRecordsTakeEffectAtTheCommit() throws LogException {
        lead();
        add("a");
        TransactionalWriter writer = new TransactionalWriter(null, 11, (short) 3);
        assertEquals("7", setTransactionally(writer, "a", 7).toString());
        assertEquals("8", setTransactionally(writer, "b", 8).toString());
        assertEquals("1", get("a").toString());
        assertEquals(List.of(1, 1, 1), partition.batches, "records of transactions have batches of their own");
        add("b");
        partition.mark(coordinators, writer, true);
        commitAll();
        assertEquals("7", get("a").toString());
        setTransactionally(writer, "a", 9);
        partition.mark(coordinators, writer, false);

        coordinators.onResign(partition);
        partition.newEpoch();
        lead();
        commitAll();
        assertEquals("7", get("a").toString());
        assertEquals("8", get("b").toString());
    }

    @Test
    void aResponseCannotStartAStepThatOvertakesATransactionalOne() {
        lead();
        partition.highWatermark = Long.MAX_VALUE; // Like a sole replica, it commits each batch at once.
        coordinators.submit(
                partition.key(),
                CoordinatorAccess.WRITE,
                (machine, to, now, out) -> machine.add("a", 1, to, out),
                ReplyTo.<Long>of(_ -> add("b", 2), _ -> {}));
        CoordinatorStep<Counters, Long> step = (machine, to, now, out) -> machine.set("c", 7, to, out);
        coordinators.submitTransactional(
                new TransactionalWriter(null, 11, (short) 3), partition.key(), step, new Reply());
        shard.run();
        assertEquals(List.of(1, 1, 2), partition.batches);
    }

    @Test
    void anUnverifiedProducerGetsTheVerificationError() throws LogException {
        lead();
        partition.mayEnter = ErrorCode.TRANSACTION_ABORTABLE;
        Reply refused = setTransactionally(new TransactionalWriter(null, 11, (short) 0), "a", 7);
        assertEquals("TRANSACTION_ABORTABLE", refused.toString());
        assertEquals(0, partition.logEndOffset());
    }

    private Reply setTransactionally(TransactionalWriter writer, String name, long value) {
        Reply reply = new Reply();
        CoordinatorStep<Counters, Long> step = (machine, to, now, out) -> machine.set(name, value, to, out);
        coordinators.submitTransactional(writer, partition.key(), step, reply);
        commitAll();
        return reply;
    }

    private static BatchBuilder transactional(long producer, String name, long value) {
        return new BatchBuilder()
                .producer(producer, (short) 0, 0)
                .transactional()
                .add(1, key(name), value(value));
    }

    private void marker(long producer, boolean commit) throws LogException {
        AppendOutcome outcome = partition.log.appendMarker(producer, (short) 0, new TransactionMarker(commit, 0), 1, 0);
        assertTrue(outcome instanceof AppendOutcome.Appended, outcome::toString);
    }

    private void append(BatchBuilder batch) throws LogException {
        AppendOutcome outcome = partition.log.appendAsLeader(batch.build(), 1, 0);
        assertTrue(outcome instanceof AppendOutcome.Appended, outcome::toString);
    }

    private static ByteBuffer key(String name) {
        return Counters.record(name, 0).keyBytes();
    }

    private static ByteBuffer value(long value) {
        ByteBuffer bytes = Counters.record("", value).valueBytes();
        return bytes == null ? ByteBuffer.wrap("".getBytes(StandardCharsets.UTF_8)) : bytes;
    }

    @Test
    void metadataReachesActiveCoordinators() {
        lead();
        coordinators.metadata(ClusterImage.EMPTY, ImageDelta.between(ClusterImage.EMPTY, ClusterImage.EMPTY));
        assertEquals(1, machines.getLast().metadataTimes);
    }

    @Test
    void submitToAllSkipsUnloadedCoordinators() {
        lead();
        List<Coordinators.CombinedResult<Long>> results = new ArrayList<>();
        CoordinatorStep<Counters, Long> step = (machine, to, now, out) -> machine.get("a", to, out);
        coordinators.submitToAll(CoordinatorAccess.READ, step, results::add);
        assertEquals("[0]", results.getFirst().responses().toString());
        coordinators.onResign(partition);
        coordinators.submitToAll(CoordinatorAccess.READ, step, results::add);
        assertEquals("[]", results.get(1).responses().toString());
        assertEquals("NONE", results.get(1).error().name());
    }

    @Test
    void idsGoToThePartitionClientsExpect() {
        assertEquals(0, CoordinatorTopics.partitionOf("polygenelubricants", 50), "MIN_VALUE");
        assertEquals(47, CoordinatorTopics.partitionOf("group", 50));
    }

    @Test
    void aRequestBeyondTheStepLimitWritesNothingHoweverWellItCompresses() {
        coordinators = coordinators(new CoordinatorRuntimeSettings(1 << 20, REPLY_TIMEOUT_MS, Compression.GZIP, 1_000));
        lead();
        String name = "a".repeat(500);
        Reply refused = add(name, 20);
        settle();
        assertEquals("COORDINATOR_NOT_AVAILABLE", refused.toString());
        assertEquals("0", get(name).toString());
    }

    @Test
    void aSnapshotBeyondTheStepLimitTakesSeveralBatchesAndCountsOnceAllAreCommitted() {
        coordinators = coordinators(new CoordinatorRuntimeSettings(1 << 20, REPLY_TIMEOUT_MS, Compression.NONE, 1_000));
        lead();
        for (int i = 1; i <= 250; i++) {
            machines.getLast().snapshotDue = i == 250;
            add("n" + i);
            shard.run();
        }
        assertEquals(1, machines.size(), "no reload");
        partition.highWatermark = partition.logEndOffset() - 1;
        coordinators.onHighWatermark(partition);
        assertEquals(0, partition.logStartOffset());
        commitAll();
        assertEquals(250, partition.logStartOffset());
        coordinators.onResign(partition);
        partition.newEpoch();
        lead();
        assertEquals(250, machines.getLast().replayed);
    }
}
