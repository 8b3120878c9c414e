package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the keys of a directory that a head does not reference and that can never be committed. It deletes nothing:
 * the caller decides when readers and backups no longer need them.
 *
 * <p>It holds one page of the listing and one manifest page per level. Before it reports anything, it reads all
 * manifest pages of its range. Keys of other formats or in subdirectories are never garbage. Only one {@link #next} may
 * be in flight; after a failure it can be called again.
 */
public final class GarbageScan {

    /** The state of a partition, all from one metadata image. */
    public record Head(String directory, ManifestRef manifest, long generation, int leaderEpoch) {

        /** For a directory into which nobody commits any more: whatever {@code manifest} lacks is garbage. */
        public static Head inherited(String directory, ManifestRef manifest) {
            return new Head(directory, manifest, Long.MAX_VALUE, Integer.MAX_VALUE);
        }
    }

    private record LoadedPage(ManifestRef ref, ManifestPage page) {}

    private final ObjectStore store;
    private final RemoteSource source;
    private final Head head;
    private final long from;
    private final long to;
    private final Deque<ManifestRef> unverified = new ArrayDeque<>();
    private final Map<Integer, LoadedPage> lastByHeight = new HashMap<>();
    private String listedTo;
    private boolean done;
    private long undecided;

    /** Scans the whole directory. */
    public GarbageScan(ObjectStore store, RemoteSource source, Head head) {
        this(store, source, head, 0, Long.MAX_VALUE);
    }

    /** Scans only the keys whose {@link RemoteKey#offset} is in {@code [from, to)}. */
    public GarbageScan(ObjectStore store, RemoteSource source, Head head, long from, long to) {
        this.store = store;
        this.source = source;
        this.head = head;
        this.from = from;
        this.to = to;
        this.listedTo = RemoteKey.before(head.directory, from);
        if (!head.manifest.isEmpty()) {
            unverified.push(head.manifest);
        }
    }

    public boolean isDone() {
        return done;
    }

    /** How many unreferenced keys were skipped so far because they can still be committed. */
    public long undecided() {
        return undecided;
    }

    /** Returns the garbage in the next page of the listing, which may be none. */
    public CompletableFuture<List<ObjectStore.Entry>> next() {
        if (done) {
            return CompletableFuture.completedFuture(List.of());
        }
        return AsyncLoop.untilPresent(this::verifyNextPage)
                .thenCompose(_ -> store.list(head.directory, listedTo))
                .thenCompose(this::garbageOf);
    }

    private CompletableFuture<Optional<Boolean>> verifyNextPage() {
        if (unverified.isEmpty()) {
            return AsyncLoop.done(true);
        }
        return load(unverified.element()).thenApply(page -> {
            unverified.pop();
            for (ManifestNode node : page.nodes().reversed()) {
                if (node instanceof ManifestRef lower && lower.endOffset() > from && lower.baseOffset() < to) {
                    unverified.push(lower);
                }
            }
            return Optional.empty();
        });
    }

    private CompletableFuture<List<ObjectStore.Entry>> garbageOf(ObjectStore.Page listing) {
        List<ObjectStore.Entry> garbage = new ArrayList<>();
        List<RemoteKey> committable = new ArrayList<>();
        Iterator<ObjectStore.Entry> entries = listing.entries().iterator();
        return AsyncLoop.untilPresent(() -> {
            if (!entries.hasNext()) {
                advancePast(listing);
                undecided += committable.size();
                return AsyncLoop.done(garbage);
            }
            ObjectStore.Entry entry = entries.next();
            RemoteKey key = RemoteKey.parse(entry.key()).orElse(null);
            if (key == null || !key.directory().equals(head.directory) || key.offset() < from || key.offset() >= to) {
                return AsyncLoop.again();
            }
            return references(head.manifest, entry.key(), key.offset()).thenApply(referenced -> {
                if (!referenced && (key.generation() <= head.generation || key.leaderEpoch() < head.leaderEpoch)) {
                    garbage.add(entry);
                } else if (!referenced) {
                    committable.add(key);
                }
                return Optional.empty();
            });
        });
    }

    private void advancePast(ObjectStore.Page listing) {
        if (!listing.entries().isEmpty()) {
            listedTo = listing.entries().getLast().key();
        }
        done = !listing.truncated() || listedTo.compareTo(RemoteKey.before(head.directory, to)) > 0;
    }

    /** An object or page is named after its base offset, so it can only be on the path to that offset. */
    private CompletableFuture<Boolean> references(ManifestNode node, String key, long offset) {
        if (node.key().equals(key)) {
            return CompletableFuture.completedFuture(true);
        }
        if (node instanceof ManifestRef ref && offset >= ref.baseOffset() && offset < ref.endOffset()) {
            return load(ref).thenCompose(page -> references(page.nodes().get(page.indexOf(offset)), key, offset));
        }
        return CompletableFuture.completedFuture(false);
    }

    private CompletableFuture<ManifestPage> load(ManifestRef ref) {
        LoadedPage last = lastByHeight.get(ref.height());
        if (last != null && last.ref.equals(ref)) {
            return CompletableFuture.completedFuture(last.page);
        }
        return source.page(ref).thenApply(page -> {
            lastByHeight.put(ref.height(), new LoadedPage(ref, page));
            return page;
        });
    }
}
