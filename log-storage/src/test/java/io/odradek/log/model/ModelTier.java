package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.model.LogModel.Batch;
import io.odradek.log.partition.EpochEnd;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.DirectSource;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.GarbageScan;
import io.odradek.log.remote.KeyAllocator;
import io.odradek.log.remote.LogRange;
import io.odradek.log.remote.ManifestCursor;
import io.odradek.log.remote.ManifestEditor;
import io.odradek.log.remote.ManifestNode;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.ObjectWriter;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemotePartition;
import io.odradek.log.remote.RemoteProducers;
import io.odradek.log.remote.RemoteRetention;
import io.odradek.log.remote.RemoteSource;
import io.odradek.log.remote.rewrite.MergeRules;
import io.odradek.log.remote.rewrite.MergeSearch;
import io.odradek.log.remote.rewrite.Rewrite;
import io.odradek.log.segment.AbortedTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The bucket and the head of a tiered partition, with the jobs that a leader runs on them. */
final class ModelTier {
    private static final String DIRECTORY = "cluster/topics/t/0-0/";
    private static final RemotePartition PARTITION = new RemotePartition(new UUID(1, 1), 0);

    /** A COMMIT on its way to the controller. */
    private record Commit(long generation, int epoch, ManifestRef manifest, long producersFrom, long cleanedTo) {}

    private final SplittableRandom random;
    final SimObjectStore store;
    private final RemoteSource source;
    private final int fanOut;
    private final int objectBytes;
    private final ObjectWriter.Options options;
    private final List<Commit> delayed = new ArrayList<>();
    private final List<String> garbage = new ArrayList<>();
    private long generation;
    ManifestRef manifest;
    long startOffset;
    long cleanedTo;

    /** The last footer knows every producer that has written from this offset on. */
    long producersFrom;

    ModelTier(SplittableRandom random, long startOffset) {
        this.random = random;
        this.startOffset = startOffset;
        store = new SimObjectStore(random.split());
        source = new DirectSource(store, Runnable::run);
        fanOut = random.nextInt(2, 5);
        objectBytes = random.nextInt(1, 700);
        options = new ObjectWriter.Options(random.nextInt(1, 400), true);
        manifest = ManifestRef.empty(startOffset, -1);
    }

    /** The local start may rise to this offset, and uploads continue here. */
    long uploadedTo() {
        return Math.max(startOffset, manifest.endOffset());
    }

    RemoteLog remote() {
        return new RemoteLog(PARTITION, manifest, startOffset, source, Runnable::run);
    }

    /** Runs a job on a store that now and then fails. */
    void withFaults(ModelReplica.Action job) throws IOException {
        if (random.nextInt(4) == 0) {
            SimObjectStore.Fault[] faults = SimObjectStore.Fault.values();
            store.faults().probability(faults[random.nextInt(faults.length)], 0.3);
            try {
                job.run();
            } catch (CompletionException e) {
                assertInstanceOf(ObjectStoreException.class, e.getCause());
            } finally {
                store.faults().heal();
            }
        } else {
            job.run();
        }
    }

    void upload(ModelReplica leader, int epoch, long nowMs) throws IOException {
        long from = uploadedTo();
        try (LogRange range = LogRange.collect(leader.log, from, leader.highWatermark, objectBytes)
                .orElse(null)) {
            if (range != null) {
                KeyAllocator keys = keys(epoch);
                RemoteProducers before = remote().producersAt(from).join();
                ObjectEntry object = range.encode(PARTITION, keys, options, before, nowMs, Long.MAX_VALUE)
                        .put(store)
                        .join();
                boolean continues = !manifest.isEmpty() && from == manifest.endOffset();
                send(
                        editor(keys)
                                .append(manifest, List.of(object), startOffset)
                                .join(),
                        epoch,
                        continues ? producersFrom : from);
            }
        }
    }

    void prune(int epoch) {
        send(editor(keys(epoch)).dropBelow(manifest, startOffset).join(), epoch, producersFrom);
    }

    /** Rewrites a run of objects as one, with the same batches. */
    void merge(int epoch) {
        List<ObjectEntry> all = objects();
        if (all.isEmpty()) {
            return;
        }
        int first = random.nextInt(all.size());
        List<ObjectEntry> run = all.subList(first, Math.min(all.size(), first + random.nextInt(1, 5)));
        var writer = new ObjectWriter(PARTITION, run.getFirst().baseOffset(), options);
        List<EpochStart> epochs = new ArrayList<>();
        List<AbortedTransaction> aborted = new ArrayList<>();
        for (ObjectEntry object : run) {
            Footer footer = remote().footer(object).join();
            epochs.addAll(footer.epochs());
            footer.aborted().stream()
                    .filter(one -> one.lastOffset() >= cleanedTo)
                    .forEach(aborted::add);
            for (int i = 0; i < footer.blocks().size(); i++) {
                writer.add(source.block(footer, i).join().batches());
            }
        }
        KeyAllocator keys = keys(epoch);
        ObjectEntry last = run.getLast();
        RemoteProducers producers = remote().producersAt(last.endOffset()).join();
        ObjectEntry merged = writer.finish(
                        keys,
                        last.endOffset(),
                        epochs,
                        aborted,
                        producers,
                        last.summary().uploadedMs())
                .put(store)
                .join();
        send(editor(keys).replace(manifest, List.of(merged)).join(), epoch, producersFrom);
    }

    /** Merges what a leader would, if anything. */
    void mergeSmall(int epoch, long limit) {
        var rules = new MergeRules(1 << 20, Long.MAX_VALUE, DeliveryRules.IMMEDIATE);
        MergeSearch.Found found =
                MergeSearch.find(remote(), rules, 0, limit, _ -> true).join();
        if (!found.objects().isEmpty()) {
            var _ = commit(found.load(store, remote()).join(), cleanedTo, epoch);
        }
    }

    MergeRules mergeRules() {
        return new MergeRules(objectBytes, random.nextBoolean() ? Long.MAX_VALUE : 200, DeliveryRules.IMMEDIATE);
    }

    /** Returns whether the commit took effect at once. */
    boolean commit(@Nullable Rewrite rewrite, long newCleanedTo, int epoch) {
        KeyAllocator keys = keys(epoch);
        Optional<ManifestRef> next = rewrite == null
                ? Optional.of(manifest)
                : rewrite.write(remote(), store, keys, editor(keys), options.blockBytes())
                        .join();
        long before = generation;
        next.ifPresent(written -> send(
                new Commit(generation + 1, epoch, written, producersFrom, Math.max(cleanedTo, newCleanedTo)), epoch));
        return generation > before;
    }

    private KeyAllocator keys(int epoch) {
        return new KeyAllocator(DIRECTORY, generation + 1, epoch, random.nextLong());
    }

    private ManifestEditor editor(KeyAllocator keys) {
        return new ManifestEditor(store, source, keys, fanOut);
    }

    private void send(ManifestRef next, int epoch, long knownFrom) {
        send(new Commit(generation + 1, epoch, next, knownFrom, cleanedTo), epoch);
    }

    private void send(Commit commit, int epoch) {
        switch (random.nextInt(8)) {
            case 0 -> {} // lost
            case 1 -> delayed.add(commit);
            default -> apply(commit, epoch);
        }
    }

    void deliverLateRequests(int epoch) {
        store.landLateRequests();
        delayed.forEach(commit -> apply(commit, epoch));
        delayed.clear();
    }

    private void apply(Commit commit, int epoch) {
        if (commit.generation == generation + 1 && commit.epoch == epoch) {
            assertTrue(commit.manifest.endOffset() >= manifest.endOffset());
            generation++;
            manifest = commit.manifest;
            producersFrom = commit.producersFrom;
            cleanedTo = commit.cleanedTo;
        }
    }

    /** Deletes what an earlier scan found, whatever has happened since, and scans again. */
    void sweep(int epoch, boolean whole) {
        store.delete(garbage).join();
        garbage.clear();
        var head = new GarbageScan.Head(DIRECTORY, manifest, generation, epoch);
        long from = random.nextLong(manifest.endOffset() + 1);
        GarbageScan scan = whole
                ? new GarbageScan(store, source, head, 0, Long.MAX_VALUE)
                : new GarbageScan(store, source, head, from, from + random.nextInt(20));
        while (!scan.isDone()) {
            scan.next().join().stream().map(ObjectStore.Entry::key).forEach(garbage::add);
        }
        if (random.nextBoolean()) {
            store.delete(garbage).join();
        }
    }

    /** The log start offset that retention requires; it must be what a plain walk over the objects gives. */
    long retentionStartOffset(PartitionLog log, Retention retention, DeliveryRules delivery, long nowMs)
            throws IOException {
        long localBytes = log.sizeInBytesFrom(uploadedTo());
        long remaining = localBytes
                + objects().stream().mapToLong(one -> one.summary().bytes()).sum();
        long expected = startOffset;
        for (ObjectEntry object : objects()) {
            remaining -= object.summary().bytes();
            long writtenMs = object.summary().retentionTimestamp();
            long dueMs = Math.max(
                    writtenMs + delivery.delayMs(),
                    Math.min(object.summary().deliveryTimestamp(), writtenMs + delivery.headerMaxMs()));
            boolean fresh = dueMs > writtenMs && writtenMs - 60_000 < nowMs && nowMs - 60_000 < dueMs;
            if ((fresh || !retention.exceedsSize(remaining)) && !retention.isTooOld(dueMs, nowMs)) {
                break;
            }
            expected = object.endOffset();
        }
        assertEquals(
                expected,
                RemoteRetention.startOffset(remote(), retention, delivery, localBytes, nowMs)
                        .join());
        return expected;
    }

    /** The objects from the log start offset on. */
    private List<ObjectEntry> objects() {
        List<ObjectEntry> all = new ArrayList<>();
        ManifestCursor cursor = remote().objects(0);
        for (var next = cursor.next().join();
                next.isPresent();
                next = cursor.next().join()) {
            all.add(next.get());
        }
        return all;
    }

    /** @param compacted whether the local cleaner has run, which can hide where a transaction began */
    void check(LogModel history, boolean compacted) {
        long end = manifest.endOffset();
        if (startOffset >= end) {
            return;
        }
        assertEquals(history.at(end - 1).leaderEpoch(), manifest.endEpoch(), "end epoch");
        int requested = random.nextInt(manifest.endEpoch() + 2);
        Optional<EpochEnd> expected = history.batches().stream()
                .filter(batch -> batch.next() > startOffset && batch.base() < end && batch.leaderEpoch() > requested)
                .findFirst()
                .map(batch -> batch.base() <= startOffset
                        ? new EpochEnd(requested, startOffset)
                        : new EpochEnd(history.at(batch.base() - 1).leaderEpoch(), batch.base()));
        if (!compacted) {
            assertEquals(expected, remote().endOffsetForEpoch(requested).join(), "end of an epoch");
            checkOpenTransactions(history, end);
        }
    }

    private void checkOpenTransactions(LogModel history, long end) {
        Set<String> expected = new TreeSet<>();
        List<LogModel.Transaction> open = history.openAt(end);
        for (Batch batch : history.batches()) {
            if (batch.next() > producersFrom
                    && batch.base() < end
                    && batch.producer() != null
                    && open.contains(batch.transaction())) {
                expected.add(batch.producer().id() + " aborts " + batch.aborts());
            }
        }
        Set<String> found = new TreeSet<>();
        remote().producersAt(end)
                .join()
                .openTransactions()
                .forEach(one -> found.add(one.producerId() + " aborts " + one.aborts()));
        assertEquals(expected, found, "open transactions");
    }

    /** Once no earlier commit can succeed, a sweep leaves exactly what the head references. */
    void checkNoGarbageRemains(int newEpoch) {
        deliverLateRequests(newEpoch);
        sweep(newEpoch, true);
        store.delete(garbage).join();
        Set<String> referenced = new TreeSet<>();
        if (!manifest.isEmpty()) {
            addKeys(manifest, referenced);
        }
        assertEquals(List.copyOf(referenced), store.bucket().keys(DIRECTORY));
        assertEquals(List.of(), store.bucket().violations());
    }

    private void addKeys(ManifestNode node, Set<String> keys) {
        keys.add(node.key());
        if (node instanceof ManifestRef page) {
            source.page(page).join().nodes().forEach(lower -> addKeys(lower, keys));
        }
    }
}
