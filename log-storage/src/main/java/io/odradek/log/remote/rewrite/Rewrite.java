package io.odradek.log.remote.rewrite;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.log.remote.EncodedObject;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.LoadedObject;
import io.odradek.log.remote.ManifestCursor;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteProducers;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The content of one object that is to replace a run of adjacent ones. It is prepared while the manifest may change,
 * and {@link #write} then checks that the run is still there. Used by one thread at a time.
 */
public final class Rewrite {
    private final List<ObjectEntry> sources = new ArrayList<>();
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<EpochStart> epochs = new ArrayList<>();
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private RemoteProducers producers = RemoteProducers.NONE;
    private @Nullable ByteBuffer placeholder;
    private long bytes;
    private long sourceBytes;

    Rewrite() {}

    /**
     * Appends what remains of the next object.
     *
     * @param end an empty batch to end with, unless batches follow
     */
    void add(LoadedObject source, ByteBuffer retained, @Nullable ByteBuffer end) {
        sources.add(source.entry());
        batches.add(retained);
        epochs.addAll(source.footer().epochs());
        aborted.addAll(withRecords(source.footer().aborted(), retained));
        producers = source.producers();
        if (end != null || retained.hasRemaining()) {
            placeholder = end;
        }
        bytes += retained.remaining();
        sourceBytes += source.entry().summary().bytes();
    }

    /**
     * The transactions that have a record in {@code batches}, and therefore still have a marker. Compaction may have
     * removed the marker of any other, and listing it would then hide its producer's later transactions. The head's
     * compacted offset cannot tell them apart, because a quorum recovery may have lowered it.
     */
    private static List<AbortedTransaction> withRecords(List<AbortedTransaction> listed, ByteBuffer batches) {
        if (listed.isEmpty()) {
            return listed;
        }
        Map<Long, NavigableSet<Long>> offsetsByProducer = new HashMap<>();
        var cursor = new BatchCursor(batches.duplicate());
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            if (batch.isTransactional() && !batch.isControl() && batch.recordCount() > 0) {
                offsetsByProducer
                        .computeIfAbsent(batch.producerId(), _ -> new TreeSet<>())
                        .add(batch.lastOffset());
            }
        }
        return listed.stream()
                .filter(transaction -> {
                    @Nullable NavigableSet<Long> offsets = offsetsByProducer.get(transaction.producerId());
                    @Nullable Long first = offsets == null ? null : offsets.ceiling(transaction.firstOffset());
                    return first != null && first <= transaction.lastOffset();
                })
                .toList();
    }

    ObjectEntry firstSource() {
        return sources.getFirst();
    }

    /** The number of objects that it replaces. */
    public int sourceCount() {
        return sources.size();
    }

    /** The size of the replaced objects' batches. */
    public long sourceBytes() {
        return sourceBytes;
    }

    /** The size of the new object's batches. */
    public long bytes() {
        return bytes;
    }

    /** Exclusive. */
    public long endOffset() {
        return sources.getLast().endOffset();
    }

    /**
     * Stores the object and a manifest with it, for one commit. It may be repeated with other keys. Completes empty, and
     * stores nothing, if the log no longer has all the objects that it replaces.
     */
    public CompletableFuture<Optional<ManifestRef>> write(
            RemoteLog log, ObjectStore store, KeyAllocator keys, ManifestEditor editor, int blockBytes) {
        return isCurrent(log)
                .thenCompose(current -> !current
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.supplyAsync(() -> encode(log, keys, blockBytes), log.executor())
                                .thenCompose(object -> object.put(store))
                                .thenCompose(object -> editor.replace(log.manifest(), List.of(object)))
                                .thenApply(Optional::of));
    }

    private CompletableFuture<Boolean> isCurrent(RemoteLog log) {
        var cursor =
                new ManifestCursor(log.source(), log.manifest(), firstSource().baseOffset(), _ -> true);
        Iterator<ObjectEntry> expected = sources.iterator();
        return AsyncLoop.untilPresent(() -> !expected.hasNext()
                ? AsyncLoop.done(true)
                : cursor.next()
                        .thenApply(found ->
                                found.equals(Optional.of(expected.next())) ? Optional.empty() : Optional.of(false)));
    }

    private EncodedObject encode(RemoteLog log, KeyAllocator keys, int blockBytes) {
        boolean delayed = sources.stream().anyMatch(one -> one.summary().deliveryTimestamp() != DeliveryHeader.NONE);
        var writer = new ObjectWriter(
                log.partition(), firstSource().baseOffset(), new ObjectWriter.Options(blockBytes, delayed));
        batches.stream().filter(ByteBuffer::hasRemaining).forEach(writer::add);
        if (placeholder != null) {
            writer.add(placeholder);
        }
        long uploadedMs = sources.stream()
                .mapToLong(one -> one.summary().uploadedMs())
                .max()
                .orElseThrow();
        return writer.finish(keys, endOffset(), epochs, aborted, producers, uploadedMs);
    }
}
