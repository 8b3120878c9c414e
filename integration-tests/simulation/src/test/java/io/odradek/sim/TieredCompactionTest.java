package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.bytes;
import static io.odradek.sim.ScriptedPartition.text;
import static io.odradek.sim.ScriptedPartition.valueAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.remote.RemoteCleaner;
import io.odradek.broker.remote.TieringProblem;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.testing.VirtualTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compaction of tiered topics, as consumers see it. */
@VirtualTime
final class TieredCompactionTest {
    private static final @Nullable String TOMBSTONE = null;

    private static ScriptedPartition compacted(TieredScript script, Map<String, String> more) {
        var configs = new HashMap<>(Map.of(
                "cleanup.policy", "compact",
                "min.cleanable.dirty.ratio", "0",
                "delete.retention.ms", "500",
                "local.retention.ms", "-2"));
        configs.putAll(more);
        return script.createTopic("table", configs);
    }

    private static List<String> records(ScriptedPartition table) {
        return table.read(table.offset(ScriptedPartition.EARLIEST), false).stream()
                .map(record -> text(record.key()) + "=" + text(record.value()))
                .toList();
    }

    private static void awaitCompacted(TieredScript script, ScriptedPartition table) {
        table.awaitUploaded();
        script.await(
                "the remote log is compacted",
                () -> table.head().cleanedTo() == table.head().endOffset());
        script.run(50);
    }

    /** Lets the delete horizons pass, and causes another compaction. */
    private static void compactAgain(TieredScript script, ScriptedPartition table) {
        script.run(1_000);
        table.produce("tick", "tock");
        awaitCompacted(script, table);
    }

    /** Without {@code remote.log.storage.url}, the store is on the disk of the broker that wrote the marker. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStoreThatIsNotSharedNeverHasTheOnlyReadableCopy(int replaced) {
        var script = new TieredScript();
        for (int broker : List.of(2, 3)) {
            script.kill(broker);
            script.store.misdirect(broker, true);
            script.start(broker);
        }
        ScriptedPartition table = compacted(script, Map.of());
        List<String> written = new ArrayList<>();
        for (int key = 0; key < 100; key++) {
            table.produce("key" + key, "1");
            written.add("key" + key + "=1");
        }
        table.awaitUploaded();
        script.run(3_000);
        assertEquals(List.of(TieringProblem.Kind.REPLICA_UNVERIFIED), TieredUploadTest.problems(script, 1));

        script.wipe(replaced);
        script.store.misdirect(replaced, true);
        script.start(replaced);
        script.cluster.awaitInSync();
        for (int leader : List.of(1, 2, 3)) {
            table.moveLeaderTo(leader);
            assertEquals(written, records(table));
        }
    }

    @Test
    void onlyTheLatestCommittedValuesRemain() {
        var script = new TieredScript();
        ScriptedPartition table = compacted(script, Map.of());
        table.produce("a", "1");
        table.produce("b", "1");
        table.produce("c", "1");
        ScriptedProducer writer = script.producer("writer");
        writer.send(table, batch -> batch.add(script.nowMs(), bytes("a"), bytes("2")));
        writer.commit();
        writer.send(table, batch -> batch.add(script.nowMs(), bytes("b"), bytes("aborted")));
        writer.abort();
        table.produce("c", TOMBSTONE);
        awaitCompacted(script, table);
        assertEquals(List.of("b=1", "a=2", "c=null"), records(table));
        table.awaitLocalStart(table.head().cleanedTo());

        compactAgain(script, table);
        assertEquals(List.of("b=1", "a=2", "tick=tock"), records(table));
        script.awaitNoOrphans();
    }

    @Test
    void aTombstoneWaitsForAReplicaThatStillHasTheValue() {
        var script = new TieredScript();
        ScriptedPartition table = compacted(script, Map.of("min.cleanable.dirty.ratio", "1"));
        table.produce("a", "1");
        script.run(200);
        script.kill(3);
        table.produce("a", TOMBSTONE);
        table.configure(Map.of("min.cleanable.dirty.ratio", "0"));
        awaitCompacted(script, table);
        compactAgain(script, table);
        assertEquals(List.of("a=null", "tick=tock"), records(table));

        script.start(3);
        script.cluster.awaitInSync();
        script.run(3_000);
        assertEquals(List.of("tick=tock"), records(table));
    }

    @Test
    void noKeyReappearsWithASmallMapAFailingStoreAndChangingLeaders() {
        var script = new TieredScript(Map.of("log.cleaner.dedupe.buffer.size", "240"));
        ScriptedPartition table = compacted(script, Map.of("remote.storage.enable", "false"));
        var random = new SplittableRandom(1);
        Map<String, String> expected = new TreeMap<>();
        for (int round = 0; round < 9; round++) {
            for (int i = 0; i < 30; i++) {
                String key = "key" + random.nextInt(25);
                String value = random.nextInt(3) == 0 ? null : valueAt(round * 100L + i);
                table.produce(key, value);
                expected.compute(key, (_, _) -> value);
                script.run(10);
            }
            if (round == 1) {
                int leader = table.leader();
                script.await(
                        "the local cleaner has run",
                        () -> table.replica(leader).log().cleanedTo() > 0);
                table.configure(Map.of("remote.storage.enable", "true"));
                for (SimObjectStore.Fault fault : SimObjectStore.Fault.values()) {
                    script.store.faults().probability(fault, 0.01);
                }
            }
            table.configure(Map.of("cleanup.policy", round == 4 ? "delete" : "compact"));
            table.moveLeaderTo(1 + (round + 1) % 3);
            Map<String, String> state = new TreeMap<>();
            table.read(0, true)
                    .forEach(record -> state.compute(
                            text(record.key()), (_, _) -> record.value() == null ? null : text(record.value())));
            assertEquals(expected, state, "round " + round);
        }
        script.store.heal();
        awaitCompacted(script, table);
        compactAgain(script, table);
        expected.put("tick", "tock");
        assertEquals(
                expected.entrySet().stream().map(Object::toString).sorted().toList(),
                records(table).stream().sorted().toList());
        script.awaitNoOrphans();
    }

    @Test
    void objectsThatWouldNotChangeStayAndAnIdleTopicCausesNoRequest() {
        var script = new TieredScript();
        ScriptedPartition table = compacted(script, Map.of());
        for (int i = 0; i < 60; i++) {
            table.produce("key" + i, valueAt(i));
        }
        awaitCompacted(script, table);
        List<ObjectEntry> before = table.objects();
        assertTrue(before.size() >= 4, before::toString);

        table.produce("key0", "new");
        awaitCompacted(script, table);
        List<ObjectEntry> after = table.objects();
        assertFalse(after.contains(before.getFirst()));
        assertTrue(after.containsAll(before.subList(1, before.size() - 1)));

        script.awaitNoOrphans();
        script.run(5_000);
        long puts = script.store.requests(SimObjectStore.Operation.PUT);
        long generation = table.head().generation();
        script.run(10_000);
        assertEquals(puts, script.store.requests(SimObjectStore.Operation.PUT));
        assertEquals(generation, table.head().generation());
    }

    @Test
    void theLagsTheRatioAndTheNumberOfThreadsApply() {
        var script = new TieredScript();
        ScriptedPartition table = compacted(script, Map.of("min.compaction.lag.ms", "3000"));
        table.produce("a", "1");
        table.produce("a", "2");
        script.run(2_500);
        assertEquals(List.of("a=1", "a=2"), records(table));
        awaitCompacted(script, table);

        table.configure(Map.of(
                "min.compaction.lag.ms", "0", "min.cleanable.dirty.ratio", "0.99", "max.compaction.lag.ms", "3000"));
        table.produce("a", "3");
        script.run(2_500);
        assertEquals(List.of("a=2", "a=3"), records(table));
        script.run(1_000);
        assertEquals(List.of("a=3"), records(table));

        var disabled = new TieredScript(Map.of("log.cleaner.enable", "false"));
        ScriptedPartition untouched = compacted(disabled, Map.of());
        untouched.produce("a", "1");
        untouched.produce("a", "2");
        untouched.awaitUploaded();
        disabled.run(2_000);
        assertEquals(List.of("a=1", "a=2"), records(untouched));
    }

    @Test
    void recordsAboveABackupsCutReplaceNothingWhileItIsPending() {
        var script = new TieredScript(Map.of("remote.log.backup.interval.ms", "3600000"));
        ScriptedPartition table = compacted(script, Map.of());
        table.produce("a", "1");
        awaitCompacted(script, table);
        script.run(2_000);
        var tier = Objects.requireNonNull(table.replica(table.leader()).tier());
        Objects.requireNonNull(tier.part(RemoteCleaner.class)).holdAt(1);
        table.produce("a", "2");
        table.awaitUploaded();
        script.run(2_000);
        assertEquals(List.of("a=1", "a=2"), records(table));
        assertEquals(1, table.head().compaction().scannedTo());

        table.moveLeaderTo(2);
        awaitCompacted(script, table);
        assertEquals(2, table.head().compaction().scannedTo());
    }

    @Test
    void theLocalCleanerResumesAfterARecall() {
        var script = new TieredScript();
        ScriptedPartition table = compacted(script, Map.of());
        table.produce("a", "1");
        table.produce("b", "1");
        table.produce("c", "1");
        awaitCompacted(script, table);
        // These leave the brokers' disks without being compacted.
        table.configure(Map.of("min.cleanable.dirty.ratio", "1", "local.retention.ms", "0"));
        table.produce("a", "2");
        table.produce("b", TOMBSTONE);
        table.awaitOffloaded();

        table.configure(Map.of("remote.storage.enable", "false", "min.cleanable.dirty.ratio", "0"));
        script.await("the records are recalled", () -> !table.hasHead());
        for (int i = 0; i < 4; i++) {
            script.run(1_000);
            table.produce("tick", "tock");
        }
        for (int broker : List.of(2, 3, 1)) {
            table.moveLeaderTo(broker);
            assertNull(table.replica(broker).tier());
            assertEquals(
                    List.of("c=1", "a=2"),
                    records(table).stream()
                            .filter(record -> !record.startsWith("tick"))
                            .toList());
        }
    }
}
