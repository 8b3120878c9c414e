package io.odradek.raft.store;

import static io.odradek.raft.RaftStatus.Voter.NO_DIRECTORY;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.LogEnd;
import io.odradek.raft.quorum.VoterSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class RaftStoreTest {

    private static final Path DIRECTORY = Path.of("/data/raft");
    private static final int SEGMENT_BYTES = 400;
    private static final byte[] STATE = "everything".getBytes(java.nio.charset.StandardCharsets.UTF_8);

    private static final VoterSet VOTERS = new VoterSet(List.of(new Voter(7, new UUID(1, 2), "c7.example", 9093)));

    private final SimDisk disk = new SimDisk(new SplittableRandom(3));
    private final RecoveredEntries found = new RecoveredEntries();

    /** Collects the entries that recovery reads. */
    private static final class RecoveredEntries implements LogVisitor {
        long baseIndex;
        int baseTerm;
        final List<Entry> entries = new ArrayList<>();

        @Override
        public void begin(long index, int term) {
            baseIndex = index;
            baseTerm = term;
            entries.clear();
        }

        @Override
        public void entry(Entry entry) {
            entries.add(entry);
        }

        long lastIndex() {
            return baseIndex + entries.size();
        }
    }

    private RaftStore open() throws IOException {
        return RaftStore.open(disk, DIRECTORY, SEGMENT_BYTES, found);
    }

    private static Entry entry(long index, int term) {
        return new Entry(index, term, Entry.Kind.COMMAND, new byte[] {(byte) index, 2, 3, 4, 5});
    }

    private static void append(RaftStore store, long from, long to, int term) throws IOException {
        for (long index = from; index <= to; index++) {
            store.append(List.of(entry(index, term)), index == 1 ? 0 : term);
        }
    }

    private List<Path> files(String suffix) throws IOException {
        return disk.list(DIRECTORY).stream()
                .filter(p -> p.toString().endsWith(suffix))
                .toList();
    }

    @Test
    void fsyncedEntriesSurviveACrash() throws IOException {
        RaftStore store = open();
        store.saveVote(4, 2, NO_DIRECTORY);
        append(store, 1, 50, 4);
        store.sync();
        append(store, 51, 60, 4);
        disk.crash();
        RaftStore reopened = open();
        assertEquals(4, reopened.recoveredTerm());
        assertEquals(2, reopened.recoveredVote());
        assertTrue(found.lastIndex() >= 50, "last is " + found.lastIndex());
        for (int i = 0; i < 50; i++) {
            assertEquals(entry(i + 1, 4), found.entries.get(i));
        }
        assertTrue(files(".raftlog").size() > 2);
    }

    @Test
    void recoveryPersistsWhatAFailedFsyncLeftInThePageCache() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            SimDisk faultyDisk = new SimDisk(new SplittableRandom(seed));
            RaftStore store = RaftStore.open(faultyDisk, DIRECTORY, 1 << 20, found);
            store.saveVote(1, 1, NO_DIRECTORY);
            append(store, 1, 40, 1);
            faultyDisk.failNext(SimDisk.Operation.SYNC, 1);
            assertThrows(IOException.class, store::sync);
            faultyDisk.kill();
            RaftStore reopened = RaftStore.open(faultyDisk, DIRECTORY, 1 << 20, found);
            assertEquals(40, found.lastIndex());
            append(reopened, 41, 42, 1);
            reopened.sync();
            faultyDisk.crash();
            RaftStore.open(faultyDisk, DIRECTORY, 1 << 20, found);
            assertEquals(42, found.lastIndex(), "seed " + seed);
        }
    }

    @Test
    void tornTailIsTruncatedAtTheLastCompleteEntry() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 3, 1);
        store.sync();
        append(store, 4, 4, 1);
        store.close();
        Path file = files(".raftlog").getFirst();
        try (DiskFile log = disk.open(file, Disk.Mode.READ_WRITE)) {
            log.truncate(log.size() - 2);
        }
        RaftStore reopened = open();
        assertEquals(3, found.lastIndex());
        reopened.append(List.of(entry(4, 1)), 1);
        reopened.sync();
        open();
        assertEquals(4, found.lastIndex());
    }

    @Test
    void corruptionInTheMiddleFailsWithFileAndPosition() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 3, 1);
        store.sync();
        append(store, 4, 5, 1);
        store.sync();
        store.close();
        Path file = files(".raftlog").getFirst();
        long entryBytes = EntryFormat.sizeOf(entry(1, 1));
        long second = RaftLogSegment.HEADER_BYTES + entryBytes;
        disk.flipBit(file, (second + EntryFormat.HEADER_BYTES) * 8);
        CorruptStoreException failure = assertThrows(CorruptStoreException.class, () -> open());
        assertEquals(file, failure.file());
        assertEquals(second, failure.position());
        String message = String.valueOf(failure.getMessage());
        assertTrue(message.contains("entry 2 is unreadable"), message);
    }

    @Test
    void corruptionInAnOlderSegmentFails() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 40, 1);
        store.close();
        Path oldest = files(".raftlog").getFirst();
        disk.flipBit(oldest, 8 * (SEGMENT_BYTES - 20L));
        assertEquals(
                oldest, assertThrows(CorruptStoreException.class, () -> open()).file());
    }

    @Test
    void missingVoteBesideALogIsRefused() throws IOException {
        RaftStore store = open();
        store.saveVote(3, 1, NO_DIRECTORY);
        append(store, 1, 3, 3);
        store.close();
        disk.delete(DIRECTORY.resolve("quorum-state"));
        CorruptStoreException failure = assertThrows(CorruptStoreException.class, () -> open());
        assertTrue(String.valueOf(failure.getMessage()).contains("quorum-state"));
    }

    @Test
    void corruptVoteFileFails() throws IOException {
        open().saveVote(3, 1, NO_DIRECTORY);
        disk.flipBit(DIRECTORY.resolve("quorum-state"), 8 * 15L);
        assertThrows(CorruptStoreException.class, () -> open());
    }

    @Test
    void readsCrossFilesWithinTheirBudget() throws IOException {
        RaftStore store = open();
        append(store, 1, 60, 1);
        int weight = entry(1, 1).weight();
        assertEquals(10, store.read(25, 60, 10 * weight).size());
        assertEquals(entry(25, 1), store.read(25, 60, 10 * weight).getFirst());
        assertEquals(1, store.read(25, 60, 1).size());
        assertEquals(36, store.read(25, 60, 1 << 20).size());
        assertEquals(6, store.read(25, 30, 1 << 20).size());
    }

    @Test
    void snapshotDropsTheLogBeforeItsPredecessor() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 60, 1);
        store.sync();
        assertTrue(store.writeSnapshot(30, 1, VOTERS, VoterSet.NONE, STATE, 0));
        assertEquals(1, store.firstIndex());
        assertTrue(store.writeSnapshot(60, 1, VOTERS, VoterSet.NONE, STATE, 0));
        assertTrue(store.firstIndex() > 1 && store.firstIndex() <= 31, "" + store.firstIndex());
        assertFalse(store.writeSnapshot(50, 1, VOTERS, VoterSet.NONE, STATE, 0));
        assertEquals(List.of(), store.read(1, 60, 1000));
        assertNotNull(store.readSnapshotPiece(30, 1, 0, 10));
        disk.crash();
        RaftStore reopened = open();
        assertEquals(60, reopened.snapshotIndex());
        assertArrayEquals(STATE, reopened.readSnapshot());
        assertEquals(60, found.lastIndex());
        assertEquals(1, found.baseTerm);
    }

    @Test
    void snapshotIsTransferredInChunksAndVerified() throws IOException {
        RaftStore source = open();
        source.saveVote(1, 1, NO_DIRECTORY);
        append(source, 1, 5, 1);
        source.sync();
        source.writeSnapshot(5, 1, VOTERS, VoterSet.NONE, STATE, 0);
        SimDisk other = new SimDisk(new SplittableRandom(4));
        RecoveredEntries targetEntries = new RecoveredEntries();
        RaftStore target = RaftStore.open(other, DIRECTORY, SEGMENT_BYTES, targetEntries);
        target.saveVote(1, 1, NO_DIRECTORY);
        copy(source, target, 0);
        assertEquals(VOTERS, target.finishSnapshot(5, 1, VoterSet.NONE));
        assertArrayEquals(STATE, target.readSnapshot());
        other.crash();
        RaftStore reopened = RaftStore.open(other, DIRECTORY, SEGMENT_BYTES, targetEntries);
        assertEquals(5, reopened.snapshotIndex());
        assertEquals(5, targetEntries.baseIndex);
        assertEquals(1, targetEntries.baseTerm);
    }

    @Test
    void snapshotCorruptedInTransitIsDiscarded() throws IOException {
        RaftStore source = open();
        append(source, 1, 5, 1);
        source.writeSnapshot(5, 1, VOTERS, VoterSet.NONE, STATE, 0);
        SimDisk other = new SimDisk(new SplittableRandom(4));
        RaftStore target = RaftStore.open(other, DIRECTORY, SEGMENT_BYTES, new RecoveredEntries());
        copy(source, target, 1);
        assertNull(target.finishSnapshot(5, 1, VoterSet.NONE));
        assertEquals(0, target.snapshotIndex());
    }

    private static void copy(RaftStore source, RaftStore target, int corruption) throws IOException {
        target.beginSnapshot();
        long offset = 0;
        while (true) {
            var chunk = source.readSnapshotPiece(5, 1, offset, 7);
            if (chunk == null || chunk.data().length == 0) {
                return;
            }
            byte[] data = chunk.data();
            data[0] ^= (byte) (offset == 28 ? corruption : 0);
            target.receiveSnapshot(offset, data);
            offset += data.length;
        }
    }

    // ---- a crash at every operation

    /** What the store has made durable so far, and what was written at most. */
    private static final class Model {
        final List<Entry> written = new ArrayList<>();
        int durableCount;
        int termWritten;
        int termDurable;
    }

    @Test
    void aCrashAtAnyOperationLosesNoDurableData() throws IOException {
        for (int seed = 0; seed < 4; seed++) {
            long operations = 1;
            for (long n = 1; n <= operations; n++) {
                operations = crashAt(n, seed);
            }
            assertTrue(operations > 80, "too few operations: " + operations);
        }
    }

    /** Runs the operations until a crash at number {@code n}, and checks what a restart finds. */
    private static long crashAt(long n, int seed) throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(seed * 1000L + n));
        Model model = new Model();
        disk.crashAtOperation(n);
        boolean crashed = false;
        try {
            runOperations(RaftStore.open(disk, DIRECTORY, SEGMENT_BYTES, new RecoveredEntries()), model);
        } catch (SimulatedCrash expected) {
            crashed = true;
        }
        long operations = disk.operations();
        disk.crash();
        String where = "seed " + seed + ", crash at operation " + n;
        RecoveredEntries found = new RecoveredEntries();
        try {
            RaftStore reopened = RaftStore.open(disk, DIRECTORY, SEGMENT_BYTES, found);
            check(where, model, reopened, found);
        } catch (CorruptStoreException e) {
            fail(where, e);
        }
        return crashed ? operations + 1 : operations;
    }

    private static void check(String where, Model model, RaftStore store, RecoveredEntries found) throws IOException {
        assertTrue(store.recoveredTerm() >= model.termDurable, where);
        assertTrue(store.recoveredTerm() <= model.termWritten, where);
        assertTrue(found.lastIndex() >= model.durableCount, where + ": " + found.lastIndex());
        assertTrue(found.lastIndex() <= model.written.size(), where);
        for (Entry entry : found.entries) {
            if (entry.index() <= model.durableCount) {
                assertEquals(model.written.get((int) entry.index() - 1), entry, where);
            }
        }
        if (store.snapshotIndex() > 0) {
            assertArrayEquals(STATE, store.readSnapshot(), where);
        }
    }

    private static void runOperations(RaftStore store, Model model) throws IOException {
        vote(store, model, 1);
        write(store, model, 1, 1, 25);
        sync(store, model);
        write(store, model, 1, 26, 30);
        vote(store, model, 2);
        model.durableCount = Math.min(model.durableCount, 21);
        store.truncateFrom(22);
        model.written.subList(21, model.written.size()).clear();
        write(store, model, 2, 22, 40);
        sync(store, model);
        store.writeSnapshot(20, 1, VOTERS, VoterSet.NONE, STATE, 0);
        store.writeSnapshot(38, 2, VOTERS, VoterSet.NONE, STATE, 0);
        write(store, model, 2, 41, 45);
        sync(store, model);
    }

    private static void vote(RaftStore store, Model model, int term) throws IOException {
        model.termWritten = term;
        store.saveVote(term, 1, NO_DIRECTORY);
        model.termDurable = term;
    }

    private static void write(RaftStore store, Model model, int term, long from, long to) throws IOException {
        for (long index = from; index <= to; index++) {
            Entry entry = entry(index, term);
            int previous = model.written.isEmpty() ? 0 : model.written.getLast().term();
            model.written.add(entry);
            store.append(List.of(entry), previous);
        }
    }

    private static void sync(RaftStore store, Model model) throws IOException {
        store.sync();
        model.durableCount = model.written.size();
    }

    @Test
    void lengthOnTheDiskNeverAllocatesMoreThanTheFileHolds() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 2, 1);
        store.sync();
        store.close();
        Path file = files(".raftlog").getFirst();
        try (DiskFile log = disk.open(file, Disk.Mode.READ_WRITE)) {
            ByteBuffer huge = ByteBuffer.allocate(8).putInt(7 << 20).putInt(0).flip();
            log.write(huge, log.size());
        }
        open();
        assertEquals(2, found.lastIndex());
    }

    @Test
    void votePersistsTheCandidatesDirectoryId() throws IOException {
        UUID directory = UUID.fromString("6f9619ff-8b86-d011-b42d-00cf4fc964ff");
        open().saveVote(9, 4, directory);
        RaftStore reopened = open();
        assertEquals(9, reopened.recoveredTerm());
        assertEquals(4, reopened.recoveredVote());
        assertEquals(directory, reopened.recoveredVoteDirectory());
    }

    @Test
    void snapshotPersistsItsVoters() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 5, 1);
        store.sync();
        store.writeSnapshot(5, 1, VOTERS, VoterSet.NONE, STATE, 0);
        store.close();
        assertEquals(VOTERS, open().recoveredVoters());
    }

    @Test
    void snapshotOfTheFirstFormatIsStillRead() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 5, 1);
        store.sync();
        store.close();
        ByteBuffer old = ByteBuffer.allocate(28 + STATE.length + 4);
        old.putInt(0x4f52534e)
                .putInt(1)
                .putLong(5)
                .putInt(1)
                .putLong(STATE.length)
                .put(STATE);
        java.util.zip.CRC32C crc = new java.util.zip.CRC32C();
        crc.update(old.slice(0, old.position()));
        old.putInt((int) crc.getValue()).flip();
        Path file = DIRECTORY.resolve("snapshot-%020d-%010d".formatted(5, 1));
        try (DiskFile target = disk.open(file, Disk.Mode.CREATE)) {
            target.write(old, 0);
            target.sync();
        }
        disk.syncDirectory(DIRECTORY);
        RaftStore reopened = open();
        assertArrayEquals(STATE, reopened.readSnapshot());
        assertEquals(VoterSet.NONE, reopened.recoveredVoters());
    }

    @Test
    void snapshotWithCorruptVotersFails() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 5, 1);
        store.sync();
        store.writeSnapshot(5, 1, VOTERS, VoterSet.NONE, STATE, 0);
        store.close();
        disk.flipBit(DIRECTORY.resolve("snapshot-%020d-%010d".formatted(5, 1)), 40 * 8);
        assertThrows(CorruptStoreException.class, this::open);
    }

    @Test
    void staticVotersAreStoredBesideTheSnapshotForOlderVersions() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 5, 1);
        store.sync();
        store.writeSnapshot(5, 1, VoterSet.NONE, VOTERS, STATE, 0);
        store.close();
        RaftStore reopened = open();
        assertEquals(VoterSet.NONE, reopened.recoveredVoters());
        assertEquals(VOTERS, reopened.recoveredFixedVoters());
        reopened.close();
        disk.flipBit(files(".voters").getFirst(), 8);
        assertThrows(CorruptStoreException.class, this::open);
        disk.delete(files(".voters").getFirst());
        assertEquals(VoterSet.NONE, open().recoveredFixedVoters(), "as an older version left it");
    }

    @Test
    void directoryKeepsItsIdUntilItIsReplaced() throws IOException {
        UUID first = new UUID(1, 2);
        assertEquals(first, RaftStore.directoryId(disk, DIRECTORY, () -> first));
        disk.crash();
        assertEquals(first, RaftStore.directoryId(disk, DIRECTORY, UUID::randomUUID));
        Path file = DIRECTORY.resolve("directory-id");
        disk.flipBit(file, 30 * 8);
        assertThrows(CorruptStoreException.class, () -> RaftStore.directoryId(disk, DIRECTORY, UUID::randomUUID));
        disk.delete(file);
        UUID second = new UUID(3, 4);
        assertEquals(second, RaftStore.directoryId(disk, DIRECTORY, () -> second));
    }

    @Test
    void corruptSnapshotIsNeverSent() throws IOException {
        RaftStore store = open();
        store.saveVote(1, 1, NO_DIRECTORY);
        append(store, 1, 5, 1);
        store.sync();
        store.writeSnapshot(5, 1, VOTERS, VoterSet.NONE, STATE, 0);
        Path file = DIRECTORY.resolve("snapshot-%020d-%010d".formatted(5, 1));
        disk.flipBit(file, (disk.open(file, Disk.Mode.READ).size() - 6) * 8);
        assertThrows(CorruptStoreException.class, () -> store.readSnapshotPiece(5, 1, 0, 10));
    }

    @Test
    void aLogThatLostFsyncedEntriesIsRefusedUntilTheOperatorGivesThemUp() throws IOException {
        shortenedLog(disk);
        String message = String.valueOf(
                assertThrows(CorruptStoreException.class, this::open).getMessage());
        assertTrue(message.contains("ends at entry 39, but was fsynced up to entry 40"), message);
        assertTrue(message.contains("delete /data/raft/log-end"), message);
        disk.delete(DIRECTORY.resolve("log-end"));
        open();
        assertEquals(39, found.lastIndex());
    }

    @Test
    void theLostEndSurvivesACrashAtAnyPointOfTheQuarantine() throws IOException {
        boolean crashed = true;
        for (int operation = 1; crashed; operation++) {
            SimDisk faultyDisk = new SimDisk(new SplittableRandom(operation));
            shortenedLog(faultyDisk);
            faultyDisk.crashAtOperation(faultyDisk.operations() + operation);
            try {
                openOrQuarantine(faultyDisk);
                crashed = false;
            } catch (SimulatedCrash e) {
                faultyDisk.crash();
            }
            faultyDisk.crashAtOperation(-1);
            RaftStore store = openOrQuarantine(faultyDisk);
            assertEquals(new LogEnd(1, 40), store.lostLogEnd());
            assertEquals(2, store.recoveredVote());
            append(store, found.lastIndex() + 1, 40, 1);
            store.sync();
            assertEquals(LogEnd.EMPTY, openOrQuarantine(faultyDisk).lostLogEnd());
            assertFalse(faultyDisk.exists(DIRECTORY.resolve("quarantine")));
        }
    }

    private RaftStore openOrQuarantine(SimDisk on) throws IOException {
        try {
            return RaftStore.open(on, DIRECTORY, SEGMENT_BYTES, found);
        } catch (CorruptStoreException e) {
            assertTrue(StoreQuarantine.apply(on, DIRECTORY, e, true));
            return RaftStore.open(on, DIRECTORY, SEGMENT_BYTES, found);
        }
    }

    private void shortenedLog(SimDisk on) throws IOException {
        RaftStore store = RaftStore.open(on, DIRECTORY, SEGMENT_BYTES, found);
        store.saveVote(1, 2, NO_DIRECTORY);
        append(store, 1, 40, 1);
        store.sync();
        store.close();
        Path newest = on.list(DIRECTORY).stream()
                .filter(p -> p.toString().endsWith(".raftlog"))
                .toList()
                .getLast();
        try (DiskFile log = on.open(newest, Disk.Mode.READ_WRITE)) {
            log.truncate(log.size() - 2);
            log.sync();
        }
    }
}
