package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes new manifests, copy-on-write: an edit reads and rewrites only the pages on the paths to the two ends of its
 * range. A result's pages and root are stored when its future completes; the objects must be stored before.
 *
 * <p>All elements of a page have the same height. The root has pages of descending height and then the newest objects,
 * and moves a run of equal height into a new page when it reaches the fan-out. Edits for one commit may be chained.
 * An edit that would leave a gap or an overlap fails with {@link IllegalArgumentException}.
 */
public final class ManifestEditor {
    public static final int FAN_OUT = 256;

    private final ObjectStore store;
    private final RemoteSource source;
    private final KeyAllocator keys;
    private final int fanOut;

    public ManifestEditor(ObjectStore store, RemoteSource source, KeyAllocator keys) {
        this(store, source, keys, FAN_OUT);
    }

    /** @param fanOut at least 2; small values give tests deep trees */
    public ManifestEditor(ObjectStore store, RemoteSource source, KeyAllocator keys, int fanOut) {
        Frame.require(fanOut >= 2, "the fan-out must be at least 2");
        this.store = store;
        this.source = source;
        this.keys = keys;
        this.fanOut = fanOut;
    }

    /**
     * Appends objects, and drops those that end at or below the log start offset. The first new one must begin at the
     * manifest's end, or, if the log start offset has passed that, anywhere up to the log start offset.
     */
    public CompletableFuture<ManifestRef> append(ManifestRef manifest, List<ObjectEntry> objects, long logStartOffset) {
        var edit = new Edit(0, logStartOffset, false);
        return requireCommittable(manifest, objects)
                .thenCompose(_ -> rootOf(manifest))
                .thenCompose(root -> edit.splice(root, List.of()))
                .thenCompose(kept -> {
                    if (!objects.isEmpty()) {
                        long base = objects.getFirst().baseOffset();
                        long end = manifest.endOffset();
                        Frame.require(
                                base >= end && base <= Math.max(end, logStartOffset),
                                "an object at offset " + base + " cannot follow a manifest that ends at " + end);
                    }
                    List<ManifestNode> nodes = new ArrayList<>(kept);
                    nodes.addAll(objects);
                    return edit.write(nodes, ManifestRef.empty(manifest.endOffset(), manifest.endEpoch()));
                });
    }

    /** Drops the objects that end at or below the log start offset. Returns {@code manifest} if there are none. */
    public CompletableFuture<ManifestRef> dropBelow(ManifestRef manifest, long logStartOffset) {
        if (manifest.isEmpty() || manifest.firstObject().endOffset() > logStartOffset) {
            return CompletableFuture.completedFuture(manifest);
        }
        if (manifest.endOffset() <= logStartOffset) {
            return CompletableFuture.completedFuture(ManifestRef.empty(manifest.endOffset(), manifest.endEpoch()));
        }
        return append(manifest, List.of(), logStartOffset);
    }

    /** Replaces a run of objects by others that cover exactly the same offsets. Some may be the same objects. */
    public CompletableFuture<ManifestRef> replace(ManifestRef manifest, List<ObjectEntry> objects) {
        return replace(
                manifest, objects.getFirst().baseOffset(), objects.getLast().endOffset(), objects);
    }

    /** Replaces a page or object, which is not read, by objects of any commit that cover exactly the same offsets. */
    public CompletableFuture<ManifestRef> replaceLost(
            ManifestRef manifest, ManifestNode lost, List<ObjectEntry> objects) {
        var edit = new Edit(lost.summary().baseOffset(), lost.summary().endOffset(), true);
        edit.lost = lost;
        return lost.equals(manifest)
                ? edit.write(List.copyOf(objects), manifest)
                : rootOf(manifest)
                        .thenCompose(root -> edit.splice(root, objects))
                        .thenCompose(nodes -> edit.write(nodes, manifest));
    }

    /**
     * Replaces everything from the object boundary {@code from} on by {@code objects}, which begin there, may end
     * anywhere, and may be none.
     */
    public CompletableFuture<ManifestRef> replaceSuffix(ManifestRef manifest, long from, List<ObjectEntry> objects) {
        if (from == manifest.endOffset()) {
            return objects.isEmpty() ? CompletableFuture.completedFuture(manifest) : append(manifest, objects, 0);
        }
        return replace(manifest, from, manifest.endOffset(), objects);
    }

    private CompletableFuture<ManifestRef> replace(
            ManifestRef manifest, long from, long to, List<ObjectEntry> objects) {
        if (from < manifest.baseOffset()
                || from >= to
                || to > manifest.endOffset()
                || (!objects.isEmpty() && objects.getFirst().baseOffset() != from)) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("cannot replace offsets %d to %d in a manifest of offsets %d to %d"
                            .formatted(from, to, manifest.baseOffset(), manifest.endOffset())));
        }
        var edit = new Edit(from, to, true);
        return requireCommittable(manifest, objects)
                .thenCompose(_ -> rootOf(manifest))
                .thenCompose(root -> edit.splice(root, objects))
                .thenCompose(nodes -> edit.write(nodes, ManifestRef.empty(from, -1)));
    }

    private CompletableFuture<List<ManifestNode>> rootOf(ManifestRef manifest) {
        return manifest.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : source.page(manifest).thenApply(ManifestPage::nodes);
    }

    /** An object that was written for a commit that failed is garbage, and a sweep may already have decided so. */
    private CompletableFuture<Boolean> requireCommittable(ManifestRef manifest, List<ObjectEntry> objects) {
        Iterator<ObjectEntry> older = objects.stream()
                .filter(object -> RemoteKey.parse(object.key())
                        .filter(keys::isOfAnotherCommit)
                        .isPresent())
                .iterator();
        return AsyncLoop.untilPresent(() -> {
            if (!older.hasNext()) {
                return AsyncLoop.done(true);
            }
            ObjectEntry object = older.next();
            return new ManifestCursor(source, manifest, object.baseOffset(), _ -> true)
                    .next()
                    .thenApply(found -> {
                        Frame.require(
                                found.equals(Optional.of(object)), object.key() + " was written for another commit");
                        return Optional.empty();
                    });
        });
    }

    /** Removes the objects within {@code [from, to)}. Its steps run one after the other. */
    private final class Edit {
        private record Unwritten(String key, ByteBuffer bytes) {}

        private final long from;
        private final long to;
        private final boolean aligned;
        private final List<Unwritten> unwritten = new ArrayList<>();
        private @Nullable ManifestNode lost;

        /** @param aligned whether it is an error if an object is only partly in the range */
        Edit(long from, long to, boolean aligned) {
            this.from = from;
            this.to = to;
            this.aligned = aligned;
        }

        /** Returns the nodes without the range, and with {@code inserted} where the range begins. */
        CompletableFuture<List<ManifestNode>> splice(List<ManifestNode> nodes, List<ObjectEntry> inserted) {
            List<ManifestNode> result = new ArrayList<>();
            Iterator<ManifestNode> remaining = nodes.iterator();
            return AsyncLoop.untilPresent(() -> !remaining.hasNext()
                    ? AsyncLoop.done(result)
                    : splice(remaining.next(), inserted).thenApply(replacement -> {
                        result.addAll(replacement);
                        return Optional.empty();
                    }));
        }

        private CompletableFuture<List<ManifestNode>> splice(ManifestNode node, List<ObjectEntry> inserted) {
            long base = node.summary().baseOffset();
            long end = node.summary().endOffset();
            if (end <= from || base >= to || (!aligned && node.firstObject().endOffset() > to)) {
                return CompletableFuture.completedFuture(List.of(node));
            }
            if (node.equals(lost)) {
                List<ManifestNode> nodes = List.copyOf(inserted);
                for (int height = 0; height < node.height(); height++) {
                    nodes = intoPages(nodes);
                }
                return CompletableFuture.completedFuture(nodes);
            }
            boolean covered = base >= from && end <= to;
            List<ObjectEntry> here = base <= from ? inserted : List.of();
            if (node instanceof ManifestRef ref && !(covered && here.isEmpty())) {
                return source.page(ref)
                        .thenCompose(page -> splice(page.nodes(), here))
                        .thenApply(this::intoPages);
            }
            Frame.require(covered, "offsets " + from + " to " + to + " are not at object boundaries");
            return CompletableFuture.completedFuture(List.copyOf(here));
        }

        /** Splits evenly, so that a page that overflows by one does not leave a page of one. */
        private List<ManifestNode> intoPages(List<ManifestNode> nodes) {
            List<ManifestNode> pages = new ArrayList<>();
            int start = 0;
            for (int left = Math.ceilDiv(nodes.size(), fanOut); left > 0; left--) {
                int end = start + (nodes.size() - start) / left;
                pages.add(newPage(nodes.subList(start, end), RemoteKey.Kind.PAGE));
                start = end;
            }
            return pages;
        }

        private ManifestRef newPage(List<ManifestNode> nodes, RemoteKey.Kind kind) {
            var page = new ManifestPage(nodes);
            RangeSummary range = page.summary();
            String key = keys.next(kind == RemoteKey.Kind.ROOT ? range.endOffset() : range.baseOffset(), kind);
            ByteBuffer bytes = page.encode();
            unwritten.add(new Unwritten(key, bytes));
            return page.refTo(key, bytes);
        }

        /** Moves each full run of one height into a page, which may complete a run of the next height. */
        private List<ManifestNode> pack(List<ManifestNode> nodes) {
            List<ManifestNode> root = new ArrayList<>();
            for (ManifestNode node : nodes) {
                root.add(node);
                while (root.size() >= fanOut
                        && root.get(root.size() - fanOut).height()
                                == root.getLast().height()) {
                    List<ManifestNode> run = root.subList(root.size() - fanOut, root.size());
                    ManifestRef page = newPage(run, RemoteKey.Kind.PAGE);
                    run.clear();
                    root.add(page);
                }
            }
            return root;
        }

        /** Stores the new pages, lowest first, and then the root. */
        CompletableFuture<ManifestRef> write(List<ManifestNode> nodes, ManifestRef ifEmpty) {
            if (nodes.isEmpty()) {
                return CompletableFuture.completedFuture(ifEmpty);
            }
            ManifestRef root = newPage(pack(nodes), RemoteKey.Kind.ROOT);
            Iterator<Unwritten> pages = unwritten.iterator();
            return AsyncLoop.untilPresent(() -> {
                if (!pages.hasNext()) {
                    return AsyncLoop.done(root);
                }
                Unwritten page = pages.next();
                return store.put(page.key, List.of(page.bytes)).thenApply(_ -> Optional.empty());
            });
        }
    }
}
