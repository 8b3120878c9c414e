package io.odradek.schemas.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.Versions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The store protocol, one fault at a time. */
class SchemaStoreTest {
    private static final QualifiedSubject S = QualifiedSubject.parse("s");

    /** A connection whose next calls a test can replace. */
    private final class Connection implements SchemaLog {
        final Queue<Function<Supplier<CompletableFuture<AppendResult>>, CompletableFuture<AppendResult>>> appends =
                new ArrayDeque<>();
        CompletableFuture<?> readsAllowed = CompletableFuture.completedFuture(true);
        Supplier<CompletableFuture<Long>> end = log::committedEnd;
        int endRequests;

        @Override
        public CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> records) {
            Supplier<CompletableFuture<AppendResult>> real = () -> log.append(expectedEnd, records);
            return appends.isEmpty() ? real.get() : appends.remove().apply(real);
        }

        @Override
        public CompletableFuture<Long> committedEnd() {
            endRequests++;
            return end.get();
        }

        @Override
        public CompletableFuture<Chunk> read(long offset) {
            return log.read(offset).thenCompose(_ -> readsAllowed).thenCompose(_ -> log.read(offset));
        }
    }

    private final VirtualTime time = new VirtualTime();
    private final InMemorySchemaLog log = new InMemorySchemaLog();
    private final Connection connection = new Connection();
    private final SimulatedNode node = new SimulatedNode(time, connection);
    private final SimulatedNode other = new SimulatedNode(time, log);

    @Test
    void aLostResponseDoesNotRepeatTheChange() {
        await(node.register("s", "a"));
        await(node.register("s", "a,b?"));
        connection.appends.add(real -> real.get().thenCompose(_ -> new CompletableFuture<>()));
        assertEquals(2, await(deleteLatest()));
        assertEquals(List.of(1), node.rules.subjects().versions(S, DeletedFilter.LIVE));
    }

    @Test
    void aLostRequestIsSentAgainAndItsLateCopyIsRefused() {
        List<Supplier<CompletableFuture<SchemaLog.AppendResult>>> late = new ArrayList<>();
        connection.appends.add(real -> {
            late.add(real);
            return CompletableFuture.failedFuture(new IOException("reset"));
        });
        assertEquals(1, await(node.register("s", "a")).id());
        assertEquals(
                new SchemaLog.AppendResult.Conflict(), late.getFirst().get().join());
    }

    @Test
    void aConflictWithTheOwnLateCopyIsASuccess() {
        await(node.register("s", "a"));
        connection.appends.add(real -> {
            connection.appends.add(again -> real.get().thenCompose(_ -> again.get()));
            return new CompletableFuture<>();
        });
        assertEquals(1, await(deleteLatest()));
    }

    @Test
    void anOvertakenWriteIsDecidedAgain() {
        connection.appends.add(real -> other.register("s", "b").thenCompose(_ -> real.get()));
        assertFails(40901, "incompatible", node.register("s", "a"));
        connection.appends.add(real -> other.register("u", "c").thenCompose(_ -> real.get()));
        assertEquals(3, await(node.register("t", "a")).id());
    }

    @Test
    void anOutcomeThatCompactionHasErasedIsReportedAsUnknown() {
        await(node.register("s", "a"));
        connection.readsAllowed = new CompletableFuture<>();
        connection.appends.add(real -> real.get()
                .thenCompose(_ -> other.store.write(other.rules.deletions().deleteVersion(S, 1, true)))
                .thenCompose(_ -> {
                    log.compact(0);
                    connection.readsAllowed = CompletableFuture.completedFuture(true);
                    return CompletableFuture.failedFuture(new IOException("reset"));
                }));
        assertFails(50001, "may have been stored", deleteLatest());
    }

    @Test
    void aBarrierAlsoWaitsForTheRecordThatReplacedACompactedOne() {
        CompletableFuture<Boolean> readsAllowed = new CompletableFuture<>();
        connection.readsAllowed = readsAllowed;
        await(other.register("s", "a"));
        for (int i = 0; i < 60; i++) {
            await(other.register("filler" + i, "b"));
        }
        // This response was computed before the delete and the compaction.
        connection.end = () -> {
            connection.end = log::committedEnd;
            return CompletableFuture.completedFuture(2L);
        };
        await(other.store.write(other.rules.deletions().deleteVersion(S, 1, false)));
        log.compact(0);
        CompletableFuture<String> read = node.store
                .catchUp()
                .thenApply(
                        _ -> node.ids.byId(1, S, RegistryFixture.ANY).content().text());
        time.runFor(1);
        readsAllowed.complete(true);
        assertEquals("a", await(read));
    }

    @Test
    void anUnusableTopicFailsRequestsAtOnceAndTheNodeLoadsItWhenItIsFixed() {
        connection.end = () -> CompletableFuture.failedFuture(SchemaLogException.lasting("not compacted"));
        assertFails(50001, "not compacted", node.store.catchUp());
        assertFails(50001, "not compacted. Nothing was changed", node.register("s", "a"));
        assertFalse(node.store.isLoaded());
        connection.end = log::committedEnd;
        time.runFor(1000);
        assertTrue(node.store.isLoaded());
    }

    @Test
    void aTimeoutNamesTheCauseAndTheNodeRecovers() {
        connection.end = () -> CompletableFuture.failedFuture(new IOException("no leader"));
        assertFails(50002, "no leader", node.store.catchUp());
        assertFails(50002, "no leader. Nothing was changed", node.register("s", "a"));
        assertFalse(node.store.isLoaded());
        connection.end = log::committedEnd;
        IntStream.range(0, 4).forEach(_ -> connection.appends.add(_ -> new CompletableFuture<>()));
        assertFails(50002, "may still be stored", node.register("s", "a"));
        connection.appends.clear();
        assertEquals(1, await(node.register("s", "b")).id());
        assertTrue(node.store.isLoaded());
    }

    @Test
    void aRejectedAppendFailsAtOnce() {
        connection.appends.add(
                _ -> CompletableFuture.completedFuture(new SchemaLog.AppendResult.Rejected("too large")));
        assertFails(50001, "too large", node.register("s", "a"));
    }

    @Test
    void aLogThatHasShrunkIsNotUsed() {
        await(node.register("s", "a"));
        connection.end = () -> CompletableFuture.completedFuture(0L);
        assertFails(50002, "truncated or re-created", node.register("t", "b"));
    }

    @Test
    void concurrentBarriersShareRequests() {
        time.runFor(1);
        connection.endRequests = 0;
        await(CompletableFuture.allOf(
                Stream.generate(node.store::catchUp).limit(100).toArray(CompletableFuture<?>[]::new)));
        assertEquals(2, connection.endRequests);
    }

    @Test
    void theQueueIsBoundedAndClosingFailsIt() {
        connection.end = CompletableFuture::new;
        List<CompletableFuture<RegisteredSchema>> writes =
                Stream.generate(() -> node.register("s", "a")).limit(1002).toList();
        assertFails(50001, "already waiting", writes.getLast());
        node.store.close();
        assertFails(50001, "shutting down", writes.getFirst());
        assertFails(50001, "shutting down", writes.get(1000));
        assertFails(50001, "shutting down", node.store.catchUp());
    }

    @Test
    void aBusyNodeAtTheLeaderDoesNotStarveADistantOne() {
        SimulatedLog replicated = new SimulatedLog(time, new Random(1));
        SimulatedNode near = new SimulatedNode(time, replicated.connect(0));
        SimulatedNode far = new SimulatedNode(time, replicated.connect(2));
        for (int i = 0; i < 1000; i++) {
            var _ = near.register("bulk" + i, "a");
        }
        time.runFor(10);
        await(far.register("s", "b"));
        assertTrue(replicated.history.size() < 200, "it waited for " + replicated.history.size() + " writes");
    }

    private CompletableFuture<Integer> deleteLatest() {
        return node.store.write(node.rules.deletions().deleteVersion(S, Versions.LATEST, false));
    }

    private <T> T await(CompletableFuture<T> future) {
        for (long ms = 0; !future.isDone(); ms++) {
            assertTrue(ms <= SimulatedNode.TIMEOUT_MS + 1, "the request outlived its timeout");
            time.runFor(1);
        }
        return future.join();
    }

    private void assertFails(int code, String messagePart, CompletableFuture<?> future) {
        RegistryException failure = assertInstanceOf(
                RegistryException.class,
                assertThrows(CompletionException.class, () -> await(future)).getCause());
        assertEquals(code, failure.error().code(), failure.getMessage());
        assertTrue(String.valueOf(failure.getMessage()).contains(messagePart), failure.getMessage());
    }
}
