package io.odradek.log.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.remote.rewrite.MergeSearch;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Rewritten objects list the right transactions as aborted, although their sources' footers name markers that are gone. */
final class AbortedEntriesTest {
    private static final RemotePartition PARTITION = new RemotePartition(new UUID(1, 2), 0);

    private final SimObjectStore store = new SimObjectStore();
    private final RemoteSource source = new DirectSource(store, Runnable::run);
    private final KeyAllocator keys = new KeyAllocator("d/", 1, 0, 1);
    private final ManifestEditor editor = new ManifestEditor(store, source, keys);
    private final List<ObjectEntry> objects = new ArrayList<>();
    private RemoteProducers producers = RemoteProducers.NONE;

    @Test
    void aMergeDropsATransactionWhoseMarkerWasCompactedAway() {
        var compacted = new AbortedTransaction(7, 0, 3, 1);
        var remaining = new AbortedTransaction(8, 1, 6, 7);
        upload(2, List.of(compacted, remaining), record(8, 1));
        upload(7, List.of(remaining), record(7, 4), marker(7, 5, true), marker(8, 6, false));

        assertEquals(List.of(remaining), abortedIn(merged()));
    }

    @Test
    void aMergeDropsATransactionWhoseEarlierReplacementMarkerWasCompactedAway() {
        upload(2, List.of(new AbortedTransaction(7, 0, 9, 10)));
        upload(6, List.of(), record(7, 4), marker(7, 5, true));

        assertEquals(List.of(), abortedIn(merged()));
    }

    @Test
    void aRestoreKeepsATransactionWhoseLostMarkerWasBeyondTheCut() {
        var lost = new AbortedTransaction(7, 0, 9, 1);
        upload(2, List.of(lost), record(7, 0), record(8, 1));
        upload(3, List.of(new AbortedTransaction(7, 0, 2, 1)), marker(7, 2, false));

        var restore = new RemoteLogRestore(store, PARTITION, manifest(), 0, 3, List.of());
        assertEquals(1, restore.verify(false).abortedTransactions());
        ManifestRef restored = restore.write(new RemoteLogRestore.Target("restored/", 5, 1, false));
        assertEquals(List.of(new AbortedTransaction(8, 1, 3, 4), lost), abortedIn(restored));
    }

    private void upload(long end, List<AbortedTransaction> aborted, ByteBuffer... batches) {
        var writer = new ObjectWriter(
                PARTITION, objects.isEmpty() ? 0 : objects.getLast().endOffset(), ObjectWriter.Options.DEFAULT);
        List.of(batches).forEach(writer::add);
        producers = producers.after(writer.batches(), end, aborted, 1, 1000);
        objects.add(writer.finish(keys, end, List.of(new EpochStart(0, 0)), aborted, producers, 1)
                .put(store)
                .join());
    }

    private ManifestRef manifest() {
        return editor.append(ManifestRef.empty(0, -1), objects, 0).join();
    }

    private ManifestRef merged() {
        RemoteLog log = logOf(manifest());
        return new MergeSearch.Found(objects, 0)
                .load(store, log)
                .thenCompose(rewrite -> rewrite.write(log, store, keys, editor, 1024))
                .join()
                .orElseThrow();
    }

    /** Those of the first object. */
    private List<AbortedTransaction> abortedIn(ManifestRef manifest) {
        RemoteLog log = logOf(manifest);
        return log.footer(log.objectAt(0).join().orElseThrow()).join().aborted();
    }

    private RemoteLog logOf(ManifestRef manifest) {
        return new RemoteLog(PARTITION, manifest, 0, source, Runnable::run);
    }

    private static ByteBuffer record(long producerId, long offset) {
        return new BatchBuilder()
                .baseOffset(offset)
                .leaderEpoch(0)
                .producer(producerId, (short) 0, 0)
                .transactional()
                .add(1, ByteBuffer.allocate(1), ByteBuffer.allocate(1))
                .build();
    }

    private static ByteBuffer marker(long producerId, long offset, boolean commit) {
        return new TransactionMarker(commit, 0)
                .batch(producerId, (short) 0, 1)
                .putLong(BatchFormat.BASE_OFFSET, offset)
                .putInt(BatchFormat.LEADER_EPOCH, 0);
    }
}
