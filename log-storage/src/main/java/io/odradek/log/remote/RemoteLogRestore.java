package io.odradek.log.remote;

import static io.odradek.log.remote.RemoteProducers.NEVER_EXPIRE_MS;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.WrappedStore;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a new remote log from a backup's: it ends at the cut, and the transactions that are open there are aborted. The
 * source is never changed, and equal inputs give equal keys and bytes, so several processes may run the same restore.
 * Blocks on the store, so it is for tools. Store failures arrive as a {@code CompletionException} or directly.
 */
public final class RemoteLogRestore {

    /** The generation of a restored head. */
    public static final long GENERATION = 1;

    private static final long COPY_WINDOW_BYTES = 48 << 20;

    /** Where the objects that stand in for lost ones seem to be until they are written. */
    private static final String SALVAGED = "salvaged/";

    /**
     * What a restore would consist of.
     *
     * @param directories those of its objects
     * @param losses the offsets that no object has, each with its cause; they are restored without records
     * @param replaced the causes of the damaged pages and objects whose records all exist in other objects
     */
    public record Survey(
            long objects,
            long bytes,
            int abortedTransactions,
            SortedSet<String> directories,
            List<String> losses,
            List<String> replaced) {}

    /**
     * @param leaderEpoch of the abort markers; above every epoch of the source
     * @param timeMs the markers' timestamp
     * @param copy whether to copy all objects, instead of referring to those that stay as they are
     */
    public record Target(String directory, int leaderEpoch, long timeMs, boolean copy) {}

    private final ObjectStore store;
    private final RemoteLog source;
    private final long cut;
    private final Set<String> directories;
    private final Map<String, ByteBuffer> salvaged = new ConcurrentHashMap<>();
    private final List<String> losses = new ArrayList<>();
    private final List<String> replaced = new ArrayList<>();

    /** Those with offsets from the log start up to the cut. */
    private final List<ObjectEntry> objects = new ArrayList<>();

    /**
     * @param cut a batch boundary that the manifest reaches, unless the log start offset does
     * @param directories those of the log, besides that of its manifest
     */
    public RemoteLogRestore(
            ObjectStore bucket,
            RemotePartition partition,
            ManifestRef manifest,
            long logStartOffset,
            long cut,
            List<String> directories) {
        this.store = new WithSalvaged(bucket);
        this.source = new RemoteLog(
                partition, manifest, logStartOffset, new DirectSource(store, Runnable::run), Runnable::run);
        this.cut = Math.max(cut, logStartOffset);
        this.directories = new TreeSet<>(directories);
    }

    /**
     * Finds the objects, or substitutes for those that are missing or corrupt. Writes nothing; call it before
     * {@link #write}.
     *
     * @param readsAll false to read only the objects that the cut changes, and check the others' sizes
     */
    public Survey verify(boolean readsAll) {
        findObjects(_ -> readsAll);
        int aborted;
        try {
            aborted = readAroundCut();
        } catch (CompletionException | ObjectStoreException e) {
            if (readsAll || !ObjectStoreException.of(e).isDamage()) {
                throw e;
            }
            return verify(true);
        }
        return new Survey(
                objects.size(),
                objects.stream().mapToLong(object -> object.summary().bytes()).sum(),
                aborted,
                objects.stream()
                        .filter(object -> !isSalvaged(object))
                        .map(object -> RemoteKey.directoryOf(object.key()))
                        .collect(Collectors.toCollection(TreeSet::new)),
                List.copyOf(losses),
                List.copyOf(replaced));
    }

    /** Returns the number of transactions that are open at the cut. */
    private int readAroundCut() {
        List<RemoteProducers.OpenTransaction> open =
                objects.isEmpty() ? List.of() : stateAtCut(0).openTransactions();
        long changedFrom = changedFrom(aborts(open));
        objects.stream().filter(object -> object.endOffset() > changedFrom).forEach(this::load);
        return open.size();
    }

    private long changedFrom(List<AbortedTransaction> aborts) {
        return aborts.stream().mapToLong(AbortedTransaction::firstOffset).min().orElse(cut);
    }

    /** Stores the objects that differ and a manifest. It ends after the cut by one offset for each aborted transaction. */
    public ManifestRef write(Target target) {
        if (objects.isEmpty()) {
            return ManifestRef.empty(cut, BatchFormat.NO_LEADER_EPOCH);
        }
        var keys = new KeyAllocator(target.directory, GENERATION, target.leaderEpoch, 0);
        RemoteProducers state = stateAtCut(target.timeMs);
        List<AbortedTransaction> aborts = aborts(state.openTransactions());
        long changedFrom = changedFrom(aborts);
        List<ObjectEntry> unchanged = objects.stream()
                .filter(object -> object.endOffset() <= changedFrom)
                .toList();
        List<ObjectEntry> restored = new ArrayList<>(copy(unchanged, target));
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

    private void findObjects(Predicate<RangeSummary> read) {
        objects.clear();
        losses.clear();
        replaced.clear();
        salvaged.clear();
        if (source.logStartOffset() == cut) {
            return;
        }
        if (source.manifest().baseOffset() > source.logStartOffset() || source.endOffset() < cut) {
            throw Frame.corrupt(source.manifest().key(), "it does not cover the offsets of the backup");
        }
        var check = new RemoteLogCheck(store, source, range -> range.baseOffset() < cut, read);
        for (var next = check.next().join();
                next.isPresent();
                next = check.next().join()) {
            ManifestNode node = next.get().node();
            @Nullable ObjectStoreException damage = next.get().damage();
            if (damage == null) {
                objects.add((ObjectEntry) node);
            } else {
                salvage(node, damage, read);
            }
        }
    }

    private void salvage(ManifestNode lost, ObjectStoreException cause, Predicate<RangeSummary> read) {
        Set<String> searched = new TreeSet<>(Set.of(RemoteKey.directoryOf(lost.key())));
        searched.addAll(directories);
        var loss = new RemoteLogSalvage.Loss(lost, Math.min(cut, lost.summary().endOffset()), searched, 0, 0);
        var keys = new KeyAllocator(SALVAGED, 0, 0, salvaged.size());
        RemoteLogSalvage.Result found =
                new RemoteLogSalvage(store, source, loss, keys, true).run().join();
        List<RemoteLogSalvage.Gap> gaps = found.gaps().stream()
                .filter(gap -> gap.to() > source.logStartOffset())
                .toList();
        gaps.forEach(gap -> losses.add(gap + ": " + cause.getMessage()));
        if (gaps.isEmpty()) {
            replaced.add(String.valueOf(cause.getMessage()));
        }
        for (ObjectEntry object : found.objects()) {
            try {
                // The objects of a lost page have not been read yet.
                if (lost instanceof ManifestRef && read.test(object.summary())) {
                    var _ = load(object);
                }
                objects.add(object);
            } catch (CompletionException e) {
                if (!ObjectStoreException.of(e).isDamage()) {
                    throw e;
                }
                salvage(object, ObjectStoreException.of(e), read);
            }
        }
    }

    private LoadedObject load(ObjectEntry object) {
        return LoadedObject.load(store, source, object).join();
    }

    private static boolean isSalvaged(ObjectEntry object) {
        return object.key().startsWith(SALVAGED);
    }

    /** The bucket, and the salvaged objects in memory. */
    private final class WithSalvaged extends WrappedStore {
        WithSalvaged(ObjectStore bucket) {
            super(bucket);
        }

        @Override
        public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
            if (!key.startsWith(SALVAGED)) {
                return super.put(key, content);
            }
            ByteBuffer whole = ByteBuffer.allocate(
                    content.stream().mapToInt(ByteBuffer::remaining).sum());
            content.forEach(part -> whole.put(part.duplicate()));
            salvaged.put(key, whole.flip());
            return CompletableFuture.allOf();
        }

        @Override
        public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
            @Nullable ByteBuffer whole = salvaged.get(key);
            return whole == null
                    ? super.get(key, position, length)
                    : CompletableFuture.completedFuture(whole.slice((int) position, length));
        }

        @Override
        public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
            return salvaged.containsKey(key) ? get(key, 0, maxLength) : super.getAll(key, maxLength);
        }
    }

    private RemoteProducers stateAtCut(long nowMs) {
        ObjectEntry last = objects.getLast();
        if (last.endOffset() == cut) {
            return producersOf(last);
        }
        RemoteProducers before = objects.size() > 1
                ? producersOf(objects.get(objects.size() - 2))
                : AsyncLoop.unlessDamaged(source.producersAt(last.baseOffset()))
                        .join()
                        .orElse(RemoteProducers.NONE);
        return before.after(load(last).batchesWithin(0, cut), cut, List.of(), nowMs, NEVER_EXPIRE_MS);
    }

    private RemoteProducers producersOf(ObjectEntry object) {
        return source.footer(object).thenCompose(source.source()::producers).join();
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
            markers.add(open.marker(false, cut + markers.size(), target.leaderEpoch, target.timeMs));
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
        load(footer.object()).batchesWithin(0, cut).forEach(writer::add);
        return writer;
    }

    /** Copies the salvaged objects, or all if the target says so. Skips what an earlier run has copied. */
    private List<ObjectEntry> copy(List<ObjectEntry> unchanged, Target target) {
        var existing = new KeyListing(store, target.directory, 0);
        List<ObjectEntry> copies = new ArrayList<>();
        List<CompletableFuture<Void>> inFlight = new ArrayList<>();
        long bytesInFlight = 0;
        for (ObjectEntry object : unchanged) {
            if (!target.copy && !isSalvaged(object)) {
                copies.add(object);
                continue;
            }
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
            if (existing.sizeOf(key).join().isEmpty()) {
                inFlight.add(copy(object, key));
                // A small object counts as 4 MiB, which also bounds the number of requests.
                bytesInFlight += Math.max(object.size(), 4 << 20);
            }
            if (bytesInFlight >= COPY_WINDOW_BYTES) {
                inFlight.forEach(CompletableFuture::join);
                inFlight.clear();
                bytesInFlight = 0;
            }
        }
        inFlight.forEach(CompletableFuture::join);
        return copies;
    }

    private CompletableFuture<Void> copy(ObjectEntry object, String key) {
        return store.get(object.key(), 0, Math.toIntExact(object.size())).thenCompose(whole -> {
            var _ = LoadedObject.decode(source, object, whole.slice());
            return store.put(key, List.of(whole));
        });
    }
}
