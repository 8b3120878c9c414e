package io.odradek.controller.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests that are retried after a lost response, at the same controller or its successor. */
final class RequestDeduplicationTest {
    private static final ControllerSettings SETTINGS = ControllerSettings.of("cluster", Map.of());
    private static final UUID ID = new UUID(7, 1);

    private final ManualShard shard = new ManualShard();
    private final ControllerLoop loop = new ControllerLoop(shard, SETTINGS, new SplittableRandom(1));
    private final ScriptedRaft raft = new ScriptedRaft(loop);
    private final List<CommandResult<ByteString>> results = new ArrayList<>();
    private int executions;

    @BeforeEach
    void lead() {
        loop.attach(raft);
        raft.gain(1);
        raft.commitAll();
    }

    /** A command that replies with its execution count. */
    private Command<Integer> count(boolean changes) {
        return (state, now, next) -> {
            executions++;
            return changes
                    ? Decision.of(List.of(MetadataRecords.producerIds(1, 1, executions)), executions)
                    : Decision.reply(executions);
        };
    }

    private static ByteString bytes(int count) {
        return ByteString.copyFromUtf8("done " + count);
    }

    private void submit(ControllerLoop controller, UUID id, boolean isRetry, Command<Integer> command) {
        controller.submitIdempotent(
                new RequestAttempt(id, isRetry),
                command,
                RequestDeduplicationTest::bytes,
                result -> results.add(result.map(RequestDeduplicationTest::bytes)),
                results::add);
    }

    private static CommandResult<ByteString> first() {
        return new CommandResult.Done<>(bytes(1));
    }

    @Test
    void aRetryOfAnInFlightRequestGetsTheSameResponse() {
        submit(loop, ID, false, count(true));
        submit(loop, ID, true, count(true));
        assertTrue(results.isEmpty());
        raft.commitAll();
        assertEquals(List.of(first(), first()), results);
        assertEquals(1, loop.committed().nextProducerId());
    }

    @Test
    void onlyTheLatestRetryWaitsForTheResponse() {
        submit(loop, ID, false, count(true));
        submit(loop, ID, true, count(true));
        submit(loop, ID, true, count(true));
        assertEquals(List.of(new CommandResult.Busy<ByteString>()), results, "the second gave up");
        raft.commitAll();
        assertEquals(List.of(new CommandResult.Busy<ByteString>(), first(), first()), results);
    }

    @Test
    void aRetryAfterTheResponseGetsTheCachedResponse() {
        submit(loop, ID, false, count(true));
        raft.commitAll();
        submit(loop, ID, true, count(true));
        submit(loop, new UUID(7, 2), false, count(true));
        raft.commitAll();
        assertEquals(List.of(first(), first(), new CommandResult.Done<>(bytes(2))), results);
    }

    @Test
    void aResponseWithoutRecordsIsCachedToo() {
        submit(loop, ID, false, count(false));
        submit(loop, ID, true, count(true));
        assertEquals(List.of(first(), first()), results);
    }

    @Test
    void onlyARequestThatWasSubmittedCountsAsExecuted() {
        assertFalse(loop.deduplicator().mayHaveExecuted(ID));
        submit(loop, ID, false, count(true));
        assertTrue(loop.deduplicator().mayHaveExecuted(ID));
        raft.commitAll();
        assertTrue(replayed().deduplicator().mayHaveExecuted(ID));
    }

    @Test
    void theNextLeaderHasTheCachedResponse() {
        submit(loop, ID, false, count(true));
        raft.lose(2);
        assertInstanceOf(CommandResult.NotLeader.class, results.getFirst());
        ControllerLoop next = replayed();
        submit(next, ID, true, count(true));
        assertEquals(first(), results.getLast());
        assertEquals(1, executions);
    }

    /** A new leader that has replicated the whole log. */
    private ControllerLoop replayed() {
        ControllerLoop next = new ControllerLoop(shard, SETTINGS, new SplittableRandom(2));
        ScriptedRaft nextRaft = new ScriptedRaft(next);
        next.attach(nextRaft);
        nextRaft.log.addAll(raft.log);
        nextRaft.commitAll();
        nextRaft.gain(3);
        return next;
    }

    @Test
    void aRequestWhoseBatchWasTruncatedIsExecutedAgain() {
        submit(loop, ID, false, count(true));
        raft.lose(2);
        raft.truncate();
        raft.gain(3);
        submit(loop, ID, true, count(true));
        raft.commitAll();
        assertEquals(new CommandResult.Done<>(bytes(2)), results.getLast());
    }

    @Test
    void aBusyLogLeavesNoTrace() {
        raft.busy = true;
        submit(loop, ID, false, count(true));
        assertInstanceOf(CommandResult.Busy.class, results.getFirst());
        raft.busy = false;
        submit(loop, ID, true, count(true));
        raft.commitAll();
        assertEquals(new CommandResult.Done<>(bytes(2)), results.getLast());
    }

    @Test
    void aSnapshotIncludesUnexpiredResponses() {
        submit(loop, ID, false, count(true));
        raft.commitAll();
        byte[] snapshot = loop.snapshot();
        ControllerLoop next = new ControllerLoop(shard, SETTINGS, new SplittableRandom(2));
        ScriptedRaft nextRaft = new ScriptedRaft(next);
        next.attach(nextRaft);
        next.restore(raft.log.size(), 1, snapshot);
        nextRaft.installed(raft.log.size());
        nextRaft.gain(3);
        submit(next, ID, true, count(true));
        assertEquals(List.of(first(), first()), results);

        shard.advanceMs(ResponseCache.RETENTION_NANOS / 1_000_000 + 1);
        assertTrue(loop.snapshot().length < snapshot.length);
    }

    @Test
    void aFullCacheEvictsTheOldestResponsesAndReportsIt() {
        ResponseCache cache = new ResponseCache(1000);
        for (int i = 0; i < 100; i++) {
            cache.add(new UUID(8, i), ByteString.copyFromUtf8("x"), i);
        }
        assertTrue(cache.all(100).size() < 10);
        assertEquals(ByteString.copyFromUtf8("x"), cache.find(new UUID(8, 99)));
        assertEquals(null, cache.find(new UUID(8, 1)));
        assertTrue(cache.mayHaveEvicted(new UUID(8, 1), 100));
        assertTrue(!cache.mayHaveEvicted(new UUID(8, 100), 100), "a newer request may be retried");
        assertTrue(!cache.mayHaveEvicted(new UUID(9, 1), 100), "so may that of another sender");
        assertTrue(!cache.mayHaveEvicted(new UUID(8, 1), 100 + ResponseCache.RETENTION_NANOS));
    }
}
