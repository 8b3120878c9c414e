package io.odradek.log.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.rewrite.MergeRules;
import io.odradek.log.remote.rewrite.MergeSearch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The manifest tree, and the search for garbage. */
final class ManifestTest {
    private final SimObjectStore store = new SimObjectStore();
    private final RemoteSource source = new DirectSource(store, Runnable::run);
    private final KeyAllocator keys = new KeyAllocator("d/", 5, 3, 0);

    @Test
    void everyOperationOn100000ObjectsNeedsFewRequests() {
        var editor = new ManifestEditor(store, source, keys);
        ManifestRef big = editor.append(ManifestRef.empty(0, -1), objects(0, 1_000_000, 10), 0)
                .join();
        assertEquals(3, big.height());
        RemoteLog log = log(big);
        assertEquals(
                123_450, within(3, () -> log.objectAt(123_456)).orElseThrow().baseOffset());
        assertEquals(87_655 * 100L, within(3, () -> log.bytesFrom(123_456)));
        assertEquals(
                100_001,
                within(2, () -> editor.append(big, objects(1_000_000, 1_000_010, 10), 0))
                        .objectCount());
        assertEquals(123_450, within(6, () -> editor.dropBelow(big, 123_456)).baseOffset());
        assertEquals(
                50_001,
                within(8, () -> editor.replace(big, objects(200_000, 700_000, 500_000)))
                        .objectCount());
        assertEquals(
                123_450,
                within(6, () -> editor.replaceSuffix(big, 123_450, List.of())).endOffset());
        assertEquals(0, within(0, () -> retain(log, new Retention(5_000_000, 20_000_000))));
        assertEquals(400_000, within(3, () -> retain(log, new Retention(600_000, -1))));
        assertEquals(999_000, within(3, () -> retain(log, new Retention(600_000, 10_500))));
        assertEquals(1_000_000, within(0, () -> retain(log, new Retention(-1, 500))));
        assertEquals(100_000, all(big).size());

        long before = requests();
        garbage(new GarbageScan(store, source, new GarbageScan.Head("d/", big, 5, 3), 300_000, 301_000));
        assertTrue(requests() - before < 20, "a scan of a small range reads only its pages");
    }

    @Test
    void randomEditsKeepTheListAndABoundedRoot() {
        var random = new SplittableRandom(1);
        var editor = new ManifestEditor(store, source, keys, 3);
        ManifestRef manifest = ManifestRef.empty(0, -1);
        List<ObjectEntry> model = new ArrayList<>();
        for (int step = 0; step < 1500; step++) {
            int first = random.nextInt(Math.max(1, model.size()));
            switch (model.isEmpty() ? -1 : random.nextInt(40)) {
                case 0 -> {
                    manifest = editor.dropBelow(manifest, model.get(first).endOffset() - 1)
                            .join();
                    model.subList(0, first).clear();
                }
                case 1 -> {
                    manifest = editor.replaceSuffix(manifest, model.get(first).baseOffset(), List.of())
                            .join();
                    model.subList(first, model.size()).clear();
                }
                case 2, 3, 4, 5, 6, 7, 8, 9, 10 -> {
                    List<ObjectEntry> run = model.subList(first, Math.min(model.size(), first + random.nextInt(1, 12)));
                    List<ObjectEntry> others =
                            objects(run.getFirst().baseOffset(), run.getLast().endOffset(), random.nextInt(3, 40));
                    manifest = editor.replace(manifest, others).join();
                    run.clear();
                    run.addAll(others);
                }
                default -> {
                    List<ObjectEntry> added = objects(manifest.endOffset(), manifest.endOffset() + 20, 10);
                    manifest = editor.append(manifest, added, 0).join();
                    model.addAll(added);
                }
            }
            assertEquals(model, all(manifest));
            if (!model.isEmpty()) {
                assertEquals(model.getFirst().summary(), manifest.firstObject());
                assertTrue(source.page(manifest).join().nodes().size() <= 2 * manifest.height());
            }
        }
    }

    @Test
    void editsThatWouldLoseOrRepeatOffsetsAreRefused() {
        var editor = new ManifestEditor(store, source, keys, 2);
        List<ObjectEntry> listed = objects(0, 50, 10);
        ManifestRef manifest =
                editor.append(ManifestRef.empty(0, -1), listed, 0).join();
        assertRefused(editor.append(manifest, objects(60, 70, 10), 55));
        assertRefused(editor.append(manifest, objects(40, 70, 30), 0));
        assertRefused(editor.replace(manifest, objects(5, 20, 15)));
        assertRefused(editor.replace(manifest, objects(10, 25, 15)));
        assertRefused(editor.replace(manifest, List.of(listed.get(0), listed.get(2))));
        assertRefused(editor.replaceSuffix(manifest, 15, List.of()));
        assertEquals(60, editor.append(manifest, objects(60, 70, 10), 60).join().baseOffset());

        var later = new ManifestEditor(store, source, new KeyAllocator("d/", 6, 3, 0), 2);
        assertRefused(later.append(manifest, objects(50, 60, 10), 0));
        assertEquals(listed, all(later.replace(manifest, listed.subList(1, 3)).join()));
    }

    @Test
    void onlyUnreferencedKeysThatCanNeverBeCommittedAreGarbage() {
        List<ObjectEntry> listed = objects(0, 50, 10);
        ManifestRef manifest = new ManifestEditor(store, source, keys, 2)
                .append(ManifestRef.empty(0, -1), listed, 0)
                .join();
        List<String> garbage = List.of(key("d/", 10, 5, 4), key("d/", 50, 6, 2));
        String committable = key("d/", 50, 6, 3);
        List<String> foreign =
                List.of("d/README", key("d/0/", 10, 1, 1), key("e/", 10, 1, 1), key("d/", 10, 1, 1) + ".bak");
        for (List<String> some :
                List.of(garbage, foreign, List.of(committable, listed.get(1).key()))) {
            some.forEach(key -> store.bucket().write(key, ByteBuffer.allocate(1)));
        }
        store.faults().pageSize(2);
        var head = new GarbageScan.Head("d/", manifest, 5, 3);
        var scan = new GarbageScan(store, source, head, 0, Long.MAX_VALUE);
        assertEquals(garbage, garbage(scan));
        assertEquals(1, scan.undecided());
        assertEquals(garbage.subList(0, 1), garbage(new GarbageScan(store, source, head, 10, 50)));
        assertEquals(
                List.of(key("e/", 10, 1, 1)),
                garbage(new GarbageScan(store, source, GarbageScan.Head.inherited("e/", manifest), 0, Long.MAX_VALUE)));

        store.bucket().remove(store.bucket().keys("d/00000000000000000020").getFirst());
        assertThrows(
                CompletionException.class,
                () -> new GarbageScan(store, source, head, 0, Long.MAX_VALUE)
                        .next()
                        .join());
    }

    @Test
    void keysRoundTripAndOthersAreNotParsed() {
        var key = new RemoteKey("a/b/", Long.MAX_VALUE, 12, Integer.MAX_VALUE, -1, RemoteKey.Kind.ROOT);
        assertEquals(Optional.of(key), RemoteKey.parse(key.toString()));
        for (String other : List.of(
                "",
                "a/",
                key.toString().replace("/09", "/099").replace("807-", "80-"),
                key.toString().replace("-12-", "-012-"))) {
            assertEquals(Optional.empty(), RemoteKey.parse(other), other);
        }
    }

    @Test
    void aReferenceToAnOversizedOrTooDeepPageIsRefused() {
        RangeSummary none = RangeSummary.empty(0, -1);
        assertEquals(64, new ManifestRef("", 8 << 20, 0, 64, none, none).height());
        assertThrows(IllegalArgumentException.class, () -> new ManifestRef("", 80 << 20, 0, 64, none, none));
        assertThrows(IllegalArgumentException.class, () -> new ManifestRef("", 8 << 20, 0, 640, none, none));
    }

    @Test
    void anEntryWithAnOversizedSectionIsRefused() {
        ObjectEntry valid = objects(0, 1, 1).getFirst();
        int tooLarge = 640 << 20;
        assertThrows(
                IllegalArgumentException.class, () -> new ObjectEntry(valid.key(), valid.summary(), tooLarge, 200, 0));
        assertThrows(
                IllegalArgumentException.class, () -> new ObjectEntry(valid.key(), valid.summary(), 14, tooLarge, 0));
    }

    @Test
    void aLongRunOfSmallObjectsIsMergedInRounds() {
        List<ObjectEntry> small = objects(0, 2_560, 1);
        RemoteLog log = log(new ManifestEditor(store, source, keys)
                .append(ManifestRef.empty(0, -1), small, 0)
                .join());
        var rules = new MergeRules(1 << 20, Long.MAX_VALUE, DeliveryRules.IMMEDIATE);
        for (int from = 0; from < small.size(); from += 256) {
            assertEquals(
                    small.subList(from, from + 256),
                    MergeSearch.find(log, rules, from, Long.MAX_VALUE, _ -> true)
                            .join()
                            .objects());
        }
    }

    private static String key(String directory, long offset, long generation, int epoch) {
        return new RemoteKey(directory, offset, generation, epoch, -1, RemoteKey.Kind.DATA).toString();
    }

    private static List<String> garbage(GarbageScan scan) {
        List<String> found = new ArrayList<>();
        while (!scan.isDone()) {
            scan.next().join().stream().map(ObjectStore.Entry::key).forEach(found::add);
        }
        return found;
    }

    private static void assertRefused(CompletableFuture<ManifestRef> edit) {
        assertInstanceOf(
                IllegalArgumentException.class,
                assertThrows(CompletionException.class, edit::join).getCause());
    }

    private static CompletableFuture<Long> retain(RemoteLog log, Retention retention) {
        return RemoteRetention.startOffset(log, retention, DeliveryRules.IMMEDIATE, 500, 1_000_000);
    }

    private <T> T within(int requestsMax, Supplier<CompletableFuture<T>> operation) {
        long before = requests();
        T result = operation.get().join();
        assertTrue(requests() - before <= requestsMax, () -> (requests() - before) + " requests");
        return result;
    }

    private long requests() {
        return store.requests(Operation.GET) + store.requests(Operation.PUT) + store.requests(Operation.LIST);
    }

    /** Each has 100 bytes, and its base offset as its timestamps. */
    private List<ObjectEntry> objects(long from, long to, long offsetsEach) {
        return LongStream.iterate(from, base -> base < to, base -> base + offsetsEach)
                .mapToObj(base -> new ObjectEntry(
                        keys.next(base, RemoteKey.Kind.DATA),
                        new RangeSummary(
                                base, Math.min(to, base + offsetsEach), 3, 100, 1, base, base, 0, base, Long.MAX_VALUE),
                        14,
                        200,
                        0))
                .toList();
    }

    private RemoteLog log(ManifestRef manifest) {
        return new RemoteLog(new RemotePartition(new UUID(1, 1), 0), manifest, 0, source, Runnable::run);
    }

    private List<ObjectEntry> all(ManifestRef manifest) {
        List<ObjectEntry> all = new ArrayList<>();
        ManifestCursor cursor = log(manifest).objects(0);
        for (var next = cursor.next().join();
                next.isPresent();
                next = cursor.next().join()) {
            all.add(next.get());
        }
        return all;
    }
}
