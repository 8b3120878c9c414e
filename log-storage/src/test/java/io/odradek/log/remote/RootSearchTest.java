package io.odradek.log.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimObjectStore;
import io.odradek.log.partition.EpochStart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Finds the manifests that a rolled-back head does not know. */
final class RootSearchTest {
    private static final String DIRECTORY = "c/topics/t/0-0/";
    private static final RemotePartition PARTITION = new RemotePartition(new UUID(1, 1), 0);

    private final SplittableRandom random = new SplittableRandom(1);
    private final SimObjectStore store = new SimObjectStore(random.split());
    private final RemoteSource source = new DirectSource(store, Runnable::run);

    private ManifestRef append(ManifestRef manifest, int offsets, long generation, int epoch) {
        var keys = new KeyAllocator(DIRECTORY, generation, epoch, random.nextLong());
        long base = manifest.endOffset();
        ObjectEntry object = new ObjectWriter(PARTITION, base, ObjectWriter.Options.DEFAULT)
                .finish(keys, base + offsets, List.of(new EpochStart(0, 0)), List.of(), RemoteProducers.NONE, 1)
                .put(store)
                .join();
        return new ManifestEditor(store, source, keys, 2)
                .append(manifest, List.of(object), 0)
                .join();
    }

    private RemoteLog log(ManifestRef manifest) {
        return new RemoteLog(PARTITION, manifest, 0, source, Runnable::run);
    }

    private RootSearch search(ManifestRef head, long generation, boolean skipCorrupt) {
        return new RootSearch(store, log(head), DIRECTORY, generation, skipCorrupt);
    }

    private static List<ManifestRef> all(RootSearch search) {
        List<ManifestRef> found = new ArrayList<>();
        for (Optional<ManifestRef> next = search.next().join();
                next.isPresent();
                next = search.next().join()) {
            found.add(next.get());
        }
        return found;
    }

    @Test
    void aLaterLeadersRootWinsOverALongerOneThatWasNeverCommitted() {
        ManifestRef first = append(ManifestRef.empty(0, -1), 10, 1, 0);
        ManifestRef head = append(first, 10, 2, 0);
        append(first, 50, 2, 0);
        ManifestRef deposed = append(head, 100, 3, 0);
        ManifestRef committed = append(head, 10, 3, 1);
        assertEquals(List.of(committed, deposed), all(search(head, 2, false)));
        assertEquals(List.of(), all(search(committed, 3, false)));
    }

    @Test
    void rootsOfAnEarlierRecoveryAreOlderDespiteTheirGeneration() {
        ManifestRef adopted = append(ManifestRef.empty(0, -1), 10, 900, 0);
        ManifestRef abandoned = append(adopted, 30, 901, 0);
        ManifestRef afterRecovery = append(adopted, 10, 3, 2_000_000);
        assertEquals(List.of(afterRecovery, abandoned), all(search(adopted, 2, false)));
    }

    @Test
    void aManifestThatLacksAnObjectIsSkipped() {
        ManifestRef head = append(ManifestRef.empty(0, -1), 10, 1, 0);
        ManifestRef complete = append(head, 10, 2, 0);
        ManifestRef incomplete = append(append(complete, 10, 3, 0), 10, 4, 0);
        store.delete(List.of(log(incomplete).objectAt(20).join().orElseThrow().key(), head.key()))
                .join();
        RootSearch search = search(head, 1, false);
        assertEquals(List.of(complete), all(search));
        assertFalse(search.isComplete(head).join());
        assertTrue(search.isComplete(complete).join());
    }

    @Test
    void aCorruptRootIsSkippedOnlyOnRequest() {
        ManifestRef head = append(ManifestRef.empty(0, -1), 10, 1, 0);
        ManifestRef intact = append(head, 10, 2, 0);
        store.put(
                        new RemoteKey(DIRECTORY, 30, 3, 0, 0, RemoteKey.Kind.ROOT).toString(),
                        List.of(ByteBuffer.allocate(99)))
                .join();
        assertThrows(CompletionException.class, () -> all(search(head, 1, false)));
        assertEquals(List.of(intact), all(search(head, 1, true)));
    }

    @Test
    void onlyTheNewestOfTooManyRootsAreCandidates() {
        List<ManifestRef> roots = new ArrayList<>(List.of(append(ManifestRef.empty(0, -1), 10, 1, 0)));
        while (roots.size() <= 160) {
            roots.add(append(roots.getLast(), 10, roots.size() + 1, 0));
        }
        assertEquals(roots.reversed().subList(0, 16), all(search(roots.getFirst(), 1, false)));
    }
}
