package io.odradek.log.remote.rewrite;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.runtime.Futures;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.log.remote.LoadedObject;
import io.odradek.log.remote.ManifestCursor;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RemoteLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Finds small adjacent objects that are worth merging, from the manifest alone. A merge replaces at least
 * {@value #OBJECTS_MIN} objects by one that is at least {@value #GROWTH_MIN} times as large as the largest of them, so
 * the number of times that a byte is rewritten is logarithmic in the object size.
 */
public final class MergeSearch {
    static final int OBJECTS_MIN = 8;
    static final int GROWTH_MIN = 4;

    private static final int OBJECTS_MAX = 256;
    private static final int PARALLEL_READS = 8;

    /**
     * The result of a search.
     *
     * @param objects what to merge; empty if there is nothing
     * @param resumeAt where the next search should begin
     */
    public record Found(List<ObjectEntry> objects, long resumeAt) {

        /** Reads the objects, with one GET each. */
        public CompletableFuture<Rewrite> load(ObjectStore store, RemoteLog log) {
            var rewrite = new Rewrite();
            return AsyncLoop.untilPresent(() -> {
                List<CompletableFuture<LoadedObject>> loads = objects.stream()
                        .skip(rewrite.sourceCount())
                        .limit(PARALLEL_READS)
                        .map(object -> LoadedObject.load(store, log, object))
                        .toList();
                return loads.isEmpty()
                        ? AsyncLoop.done(rewrite)
                        : Futures.all(loads).thenApply(loaded -> {
                            loaded.forEach(one -> rewrite.add(one, one.copyBatches(), null));
                            return Optional.empty();
                        });
            });
        }
    }

    private final MergeRules rules;
    private final long limit;
    private final Predicate<ObjectEntry> eligible;
    private final List<ObjectEntry> run = new ArrayList<>();
    private long runBytes;
    private long resumeAt;

    private MergeSearch(MergeRules rules, long from, long limit, Predicate<ObjectEntry> eligible) {
        this.rules = rules;
        this.limit = limit;
        this.eligible = eligible;
        this.resumeAt = from;
    }

    /** Whether a search can find anything. It needs no request. */
    public static boolean isWorthwhile(long objectCount) {
        return objectCount >= OBJECTS_MIN;
    }

    /** Searches the objects that end after {@code from} and at or below {@code limit}. */
    public static CompletableFuture<Found> find(
            RemoteLog log, MergeRules rules, long from, long limit, Predicate<ObjectEntry> eligible) {
        var search = new MergeSearch(rules, from, limit, eligible);
        // Pages whose objects are large on average are not read.
        ManifestCursor cursor = log.objects(
                from,
                range -> range.baseOffset() < limit && range.bytes() / range.objectCount() <= rules.objectBytes() / 2);
        return AsyncLoop.untilPresent(() -> cursor.next().thenApply(search::accept));
    }

    private Optional<Found> accept(Optional<ObjectEntry> found) {
        ObjectEntry next = found.filter(object -> object.endOffset() <= limit).orElse(null);
        if (next == null) {
            return Optional.of(new Found(worthMerging(run), resumeAt));
        }
        if (!run.isEmpty() && !continuesRun(next)) {
            List<ObjectEntry> objects = worthMerging(run);
            if (!objects.isEmpty()) {
                return Optional.of(new Found(objects, resumeAt));
            }
            run.clear();
            runBytes = 0;
        }
        if (run.isEmpty()) {
            resumeAt = next.baseOffset();
        }
        if (eligible.test(next)) {
            run.add(next);
            runBytes += next.summary().bytes();
        }
        return Optional.empty();
    }

    private boolean continuesRun(ObjectEntry next) {
        return run.size() < OBJECTS_MAX
                && run.getLast().endOffset() == next.baseOffset()
                && runBytes + next.summary().bytes() <= rules.objectBytes()
                && rules.inSameWindow(run.getFirst(), next)
                && eligible.test(next);
    }

    /** If the whole run does not grow enough, no part that includes its largest object does. */
    private static List<ObjectEntry> worthMerging(List<ObjectEntry> objects) {
        if (objects.size() < OBJECTS_MIN) {
            return List.of();
        }
        ObjectEntry largest = objects.stream()
                .max(Comparator.comparingLong(object -> object.summary().bytes()))
                .orElseThrow();
        long total = objects.stream().mapToLong(one -> one.summary().bytes()).sum();
        if (total >= GROWTH_MIN * largest.summary().bytes()) {
            return List.copyOf(objects);
        }
        int at = objects.indexOf(largest);
        List<ObjectEntry> before = worthMerging(objects.subList(0, at));
        return before.isEmpty() ? worthMerging(objects.subList(at + 1, objects.size())) : before;
    }
}
