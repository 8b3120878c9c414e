package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives a new remote log from a backup's: it ends at the cut, and the transactions that are open there are aborted. The
 * source is never changed, and equal inputs give equal keys and bytes, so several processes may run the same restore.
 * Blocks on the store, so it is for tools. Store failures arrive as a {@code CompletionException} or directly.
 */
public final class RemoteLogRestore {

    /** The generation of a restored head. */
    public static final long GENERATION = 1;

    private static final long COPY_WINDOW_BYTES = 48 << 20;
    private static final long NEVER_EXPIRE_MS = Long.MAX_VALUE / 4;

    /**
     * What a restore would consist of.
     *
     * @param directories those of its objects
     */
    public record Survey(long objects, long bytes, int abortedTransactions, SortedSet<String> directories) {}

    /**
     * @param leaderEpoch of the abort markers; above every epoch of the source
     * @param timeMs the markers' timestamp
     * @param copy whether to copy all objects, instead of referring to those that stay as they are
     */
    public record Target(String directory, int leaderEpoch, long timeMs, boolean copy) {}

    private final ObjectStore store;
    private final RemoteLog source;
    private final long cut;

    /** @param cut a batch boundary that the manifest reaches, unless the log start offset does */
    public RemoteLogRestore(
            ObjectStore store, RemotePartition partition, ManifestRef manifest, long logStartOffset, long cut) {
        this.store = store;
        this.source = new RemoteLog(
                partition, manifest, logStartOffset, new DirectSource(store, Runnable::run), Runnable::run);
        this.cut = Math.max(cut, logStartOffset);
    }

    /** Reads the manifest and the state at the cut, and checks that every object exists with its size. Writes nothing. */
    public Survey verify() {
        List<ObjectEntry> objects = objects();
        Map<String, Map<String, Long>> listings = new TreeMap<>();
        for (ObjectEntry object : objects) {
            String directory = object.key().substring(0, object.key().lastIndexOf('/') + 1);
            Long size = listings.computeIfAbsent(directory, this::list).get(object.key());
            if (size == null) {
                throw new ObjectStoreException(ObjectStoreException.Kind.NOT_FOUND, object.key() + " is missing.");
            }
            if (size != object.size()) {
                throw Frame.corrupt(object.key(), "it has " + size + " bytes instead of " + object.size());
            }
        }
        return new Survey(
                objects.size(),
                objects.stream().mapToLong(object -> object.summary().bytes()).sum(),
                objects.isEmpty()
                        ? 0
                        : stateAtCut(objects.getLast(), 0).openTransactions().size(),
                new TreeSet<>(listings.keySet()));
    }

    /** Stores the objects that differ and a manifest. It ends after the cut by one offset for each aborted transaction. */
    public ManifestRef write(Target target) {
        List<ObjectEntry> objects = objects();
        if (objects.isEmpty()) {
            return ManifestRef.empty(cut, BatchFormat.NO_LEADER_EPOCH);
        }
        var keys = new KeyAllocator(target.directory, GENERATION, target.leaderEpoch, 0);
        RemoteProducers state = stateAtCut(objects.getLast(), target.timeMs);
        List<AbortedTransaction> aborts = aborts(state.openTransactions());
        long changedFrom =
                aborts.stream().mapToLong(AbortedTransaction::firstOffset).min().orElse(cut);
        List<ObjectEntry> unchanged = objects.stream()
                .filter(object -> object.endOffset() <= changedFrom)
                .toList();
        List<ObjectEntry> restored = new ArrayList<>(target.copy ? copy(unchanged, target) : unchanged);
        for (ObjectEntry object : objects.subList(unchanged.size(), objects.size())) {
            EncodedObject rewritten = object.endOffset() < cut
                    ? withAborts(object, aborts, keys, target)
                    : endingAtCut(object, state, aborts, keys, target);
            restored.add(rewritten.put(store).join());
        }
        long base = restored.getFirst().baseOffset();
        return new ManifestEditor(store, source.source(), keys)
                .append(ManifestRef.empty(base, BatchFormat.NO_LEADER_EPOCH), restored, base)
                .join();
    }

    /** Those with offsets from the log start up to the cut. */
    private List<ObjectEntry> objects() {
        List<ObjectEntry> objects = new ArrayList<>();
        if (source.logStartOffset() == cut) {
            return objects;
        }
        if (source.manifest().baseOffset() > source.logStartOffset() || source.endOffset() < cut) {
            throw Frame.corrupt(source.manifest().key(), "it does not cover the offsets of the backup");
        }
        ManifestCursor cursor = source.objects(0, range -> range.baseOffset() < cut);
        for (var next = cursor.next().join();
                next.isPresent();
                next = cursor.next().join()) {
            objects.add(next.get());
        }
        return objects;
    }

    private Map<String, Long> list(String directory) {
        Map<String, Long> sizes = new HashMap<>();
        String after = "";
        while (true) {
            ObjectStore.Page page = store.list(directory, after).join();
            page.entries().forEach(entry -> sizes.put(entry.key(), entry.size()));
            if (!page.truncated()) {
                return sizes;
            }
            after = page.entries().getLast().key();
        }
    }

    private RemoteProducers stateAtCut(ObjectEntry last, long nowMs) {
        Footer footer = source.footer(last).join();
        if (last.endOffset() == cut) {
            return source.source().producers(footer).join();
        }
        return source.producersAt(last.baseOffset())
                .join()
                .after(batchesBelowCut(footer), cut, List.of(), nowMs, NEVER_EXPIRE_MS);
    }

    /** The markers follow the cut in this order. */
    private List<AbortedTransaction> aborts(List<RemoteProducers.OpenTransaction> open) {
        List<AbortedTransaction> aborts = new ArrayList<>();
        long stable = cut + open.size();
        for (int i = open.size() - 1; i >= 0; i--) {
            aborts.add(
                    new AbortedTransaction(open.get(i).producerId(), open.get(i).firstOffset(), cut + i, stable));
            stable = Math.min(stable, open.get(i).firstOffset());
        }
        return aborts.reversed();
    }

    private EncodedObject withAborts(
            ObjectEntry object, List<AbortedTransaction> aborts, KeyAllocator keys, Target target) {
        Footer footer = source.footer(object).join();
        List<AbortedTransaction> aborted = aborted(footer, aborts);
        RemoteProducers producers = source.source()
                .producers(footer)
                .join()
                .after(List.of(), object.endOffset(), aborted, target.timeMs, NEVER_EXPIRE_MS);
        return writerOf(footer)
                .finish(
                        keys,
                        object.endOffset(),
                        footer.epochs(),
                        aborted,
                        producers,
                        object.summary().uploadedMs());
    }

    private EncodedObject endingAtCut(
            ObjectEntry object,
            RemoteProducers state,
            List<AbortedTransaction> aborts,
            KeyAllocator keys,
            Target target) {
        Footer footer = source.footer(object).join();
        ObjectWriter writer = writerOf(footer);
        List<ByteBuffer> markers = new ArrayList<>();
        for (RemoteProducers.OpenTransaction open : state.openTransactions()) {
            markers.add(new TransactionMarker(false, Math.max(0, open.coordinatorEpoch()))
                    .batch(open.producerId(), open.producerEpoch(), target.timeMs)
                    .putLong(BatchFormat.BASE_OFFSET, cut + markers.size())
                    .putInt(BatchFormat.LEADER_EPOCH, target.leaderEpoch));
        }
        markers.forEach(writer::add);
        long end = cut + markers.size();
        List<EpochStart> epochs = Stream.concat(
                        footer.epochs().stream().filter(epoch -> epoch.startOffset() < cut),
                        Stream.of(new EpochStart(target.leaderEpoch, cut)))
                .toList();
        List<AbortedTransaction> aborted = aborted(footer, aborts);
        RemoteProducers producers = state.after(markers, end, aborted, target.timeMs, NEVER_EXPIRE_MS);
        return writer.finish(
                keys, end, epochs, aborted, producers, object.summary().uploadedMs());
    }

    /**
     * The source's markers from the cut on are not restored. A transaction that is listed with such a marker is not
     * always open at the cut: an unclean election may have replaced that marker by an earlier one.
     */
    private List<AbortedTransaction> aborted(Footer footer, List<AbortedTransaction> aborts) {
        Set<Long> abortedHere = aborts.stream()
                .filter(abort -> abort.firstOffset() < footer.object().endOffset())
                .map(AbortedTransaction::producerId)
                .collect(Collectors.toSet());
        Stream<AbortedTransaction> kept = footer.aborted().stream()
                .filter(listed -> listed.lastOffset() < cut
                        || (listed.firstOffset() < cut && !abortedHere.contains(listed.producerId())));
        return Stream.concat(kept, aborts.stream()).toList();
    }

    private ObjectWriter writerOf(Footer footer) {
        var writer = new ObjectWriter(source.partition(), footer.object().baseOffset(), ObjectWriter.Options.DEFAULT);
        batchesBelowCut(footer).forEach(writer::add);
        return writer;
    }

    private List<ByteBuffer> batchesBelowCut(Footer footer) {
        ObjectEntry object = footer.object();
        List<ByteBuffer> batches = new ArrayList<>();
        if (footer.blocks().isEmpty()) {
            return batches;
        }
        ByteBuffer content =
                store.get(object.key(), 0, (int) object.summary().bytes()).join();
        for (ByteBuffer block : verifiedBlocks(footer, content)) {
            var cursor = new BatchCursor(block.duplicate());
            int size = 0;
            while (cursor.next() && cursor.view().nextOffset() <= cut) {
                size += cursor.view().sizeInBytes();
            }
            batches.add(block.slice(0, size));
        }
        return batches;
    }

    private static List<ByteBuffer> verifiedBlocks(Footer footer, ByteBuffer content) {
        List<ByteBuffer> blocks = new ArrayList<>();
        for (BlockInfo info : footer.blocks()) {
            ByteBuffer bytes = content.slice().slice(info.position(), info.size());
            blocks.add(Block.decode(footer, blocks.size(), bytes).batches());
        }
        return blocks;
    }

    /** Skips what an earlier run has copied. */
    private List<ObjectEntry> copy(List<ObjectEntry> objects, Target target) {
        Map<String, Long> existing = list(target.directory);
        List<ObjectEntry> copies = new ArrayList<>();
        List<CompletableFuture<Void>> inFlight = new ArrayList<>();
        long bytesInFlight = 0;
        for (ObjectEntry object : objects) {
            String key = new RemoteKey(
                            target.directory,
                            object.baseOffset(),
                            GENERATION,
                            target.leaderEpoch,
                            0,
                            RemoteKey.Kind.DATA)
                    .toString();
            copies.add(new ObjectEntry(
                    key, object.summary(), object.producersSize(), object.footerSize(), object.footerCrc()));
            if (!existing.containsKey(key)) {
                inFlight.add(copy(object, key));
                // A small object counts as 4 MiB, which also bounds the number of requests.
                bytesInFlight += Math.max(object.size(), 4 << 20);
            }
            if (bytesInFlight >= COPY_WINDOW_BYTES || copies.size() == objects.size()) {
                inFlight.forEach(CompletableFuture::join);
                inFlight.clear();
                bytesInFlight = 0;
            }
        }
        return copies;
    }

    private CompletableFuture<Void> copy(ObjectEntry object, String key) {
        return store.get(object.key(), 0, Math.toIntExact(object.size())).thenCompose(whole -> {
            ByteBuffer content = whole.slice();
            Footer footer = Footer.decode(object, content.slice((int) object.footerPosition(), object.footerSize()));
            var _ = verifiedBlocks(footer, content);
            var _ = RemoteProducers.decode(
                    footer, content.slice((int) object.producersPosition(), object.producersSize()));
            return store.put(key, List.of(content));
        });
    }
}
