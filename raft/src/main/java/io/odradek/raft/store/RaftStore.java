package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.raft.Entry;
import io.odradek.raft.quorum.LogEnd;
import io.odradek.raft.quorum.VoterSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a Raft node: its vote, log and snapshots, in a dedicated directory. Confined to the node's I/O
 * executor; every method may block. After any exception the disk is no longer trustworthy: the node must stop, and must
 * not retry.
 *
 * <p>{@code append} becomes durable with the next {@code sync} (fsync); every other write is durable when it returns.
 */
public final class RaftStore {

    private final SegmentedRaftLog log;
    private final LogEndFile logEnd;
    private final VoteFile vote;
    private final VoteFile.Vote recoveredVote;
    private final SnapshotFiles snapshots;
    private final VoterSet recoveredVoters;
    private final VoterSet recoveredFixedVoters;
    private int lastTerm;

    private RaftStore(
            SegmentedRaftLog log,
            LogEndFile logEnd,
            int lastTerm,
            VoteFile vote,
            VoteFile.Vote recoveredVote,
            SnapshotFiles snapshots,
            VoterSet recoveredVoters,
            VoterSet recoveredFixedVoters) {
        this.recoveredVoters = recoveredVoters;
        this.recoveredFixedVoters = recoveredFixedVoters;
        this.log = log;
        this.logEnd = logEnd;
        this.lastTerm = lastTerm;
        this.vote = vote;
        this.recoveredVote = recoveredVote;
        this.snapshots = snapshots;
    }

    /**
     * Recovers the store in {@code directory}, or creates one if it is empty. A tail that was never fsynced may be
     * torn, and is truncated; any other corruption fails.
     *
     * @throws CorruptStoreException naming the file and the position
     */
    public static RaftStore open(Disk disk, Path directory, int segmentBytes, LogVisitor visitor) throws IOException {
        createDurably(disk, directory.toAbsolutePath());
        VoteFile vote = new VoteFile(disk, directory);
        VoteFile.Vote recoveredVote = vote.read();
        SnapshotFiles snapshots = new SnapshotFiles(disk, directory);
        snapshots.recover();
        SnapshotId end = snapshots.newest();
        VoterSet voters = snapshots.voters();
        VoterSet staticVoters = snapshots.staticVoters();
        TermTracker termAtEnd = new TermTracker(end.index(), visitor);
        SegmentedRaftLog log =
                SegmentedRaftLog.recover(disk, directory, segmentBytes, end.index(), end.term(), termAtEnd);
        LogEndFile.Content acknowledged = LogEndFile.read(disk, directory).orElse(LogEndFile.Content.UNKNOWN);
        try {
            checkComplete(directory, log, termAtEnd.last, end, acknowledged);
            checkVote(
                    directory,
                    recoveredVote,
                    Math.max(termAtEnd.last, acknowledged.end().term()));
        } catch (CorruptStoreException e) {
            log.close();
            throw e;
        }
        if (!acknowledged.lost()) {
            StoreQuarantine.purge(disk, directory);
        }
        LogEndFile logEnd = LogEndFile.open(disk, directory, acknowledged);
        var store = new RaftStore(log, logEnd, termAtEnd.last, vote, recoveredVote, snapshots, voters, staticVoters);
        if (termAtEnd.found != end.term()) {
            // The node stopped after it had received a snapshot, but before it had reset its log.
            store.resetLog(end.index(), end.term());
            visitor.begin(end.index(), end.term());
        } else {
            logEnd.update(new LogEnd(termAtEnd.last, log.lastIndex()));
        }
        disk.syncDirectory(directory);
        return store;
    }

    private static void checkComplete(
            Path directory, SegmentedRaftLog log, int lastTerm, SnapshotId snapshot, LogEndFile.Content acknowledged)
            throws CorruptStoreException {
        if (log.firstIndex() > snapshot.index() + 1) {
            throw new CorruptStoreException(
                    directory.resolve(snapshot.fileName()),
                    0,
                    "the log begins with entry %d, but the newest snapshot ends at %d"
                            .formatted(log.firstIndex(), snapshot.index()));
        }
        LogEnd end = acknowledged.end();
        if (!acknowledged.lost()
                && !end.isReachedBy(lastTerm, log.lastIndex())
                && !end.isReachedBy(snapshot.term(), snapshot.index())) {
            throw new CorruptStoreException(directory, log.lastIndex(), end.index());
        }
    }

    private static void checkVote(Path directory, VoteFile.Vote vote, int lastTerm) throws CorruptStoreException {
        if (lastTerm > vote.term()) {
            throw new CorruptStoreException(
                    directory.resolve(VoteFile.NAME),
                    0,
                    "it has term %d, but the log has term %d; it is missing or was restored from an older copy"
                            .formatted(vote.term(), lastTerm));
        }
    }

    /**
     * The id that identifies {@code directory} in a static quorum; if it has none yet, persists one from {@code newId}.
     */
    public static UUID directoryId(Disk disk, Path directory, Supplier<UUID> newId) throws IOException {
        createDurably(disk, directory.toAbsolutePath());
        return DirectoryIdFile.readOrWrite(disk, directory, newId);
    }

    /** Fsyncs each parent, because losing a directory entry loses everything in that directory. */
    private static void createDurably(Disk disk, Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null || disk.isDirectory(directory)) {
            return;
        }
        createDurably(disk, parent);
        disk.createDirectories(directory);
        disk.syncDirectory(parent);
    }

    /** Records the log's term at one index (-1 if absent) and its last term, and forwards all calls. */
    private static final class TermTracker implements LogVisitor {
        private final long index;
        private final LogVisitor next;
        private int found = -1;
        private int last;

        TermTracker(long index, LogVisitor next) {
            this.index = index;
            this.next = next;
        }

        @Override
        public void begin(long baseIndex, int baseTerm) {
            note(baseIndex, baseTerm);
            next.begin(baseIndex, baseTerm);
        }

        @Override
        public void entry(Entry entry) {
            note(entry.index(), entry.term());
            next.entry(entry);
        }

        private void note(long at, int term) {
            last = term;
            if (at == index) {
                found = term;
            }
        }
    }

    /** The term of the vote found by {@link #open}, 0 if none. */
    public int recoveredTerm() {
        return recoveredVote.term();
    }

    /** The vote found by {@link #open}, -1 if none. */
    public int recoveredVote() {
        return recoveredVote.votedFor();
    }

    /** The directory id of the candidate that received the vote. */
    public UUID recoveredVoteDirectory() {
        return recoveredVote.votedDirectory();
    }

    /** The voters in the newest snapshot that {@link #open} found; empty if it has none. */
    public VoterSet recoveredVoters() {
        return recoveredVoters;
    }

    /** The same for a static quorum, with the directory ids known at that point. */
    public VoterSet recoveredFixedVoters() {
        return recoveredFixedVoters;
    }

    /** The last index that the newest snapshot covers; 0 if there is none. */
    public long snapshotIndex() {
        return snapshots.newest().index();
    }

    public int snapshotTerm() {
        return snapshots.newest().term();
    }

    /** Where this node's log ended before it was {@link StoreQuarantine quarantined}; {@link LogEnd#EMPTY} if it is complete. */
    public LogEnd lostLogEnd() {
        return logEnd.lostEnd();
    }

    public long firstIndex() {
        return log.firstIndex();
    }

    public void saveVote(int term, int votedFor, UUID votedDirectory) throws IOException {
        vote.write(new VoteFile.Vote(term, votedFor, votedDirectory));
    }

    /**
     * @param previousTerm the term of the entry before the first of these
     */
    public void append(List<Entry> entries, int previousTerm) throws IOException {
        log.append(entries, previousTerm);
        lastTerm = entries.getLast().term();
    }

    public void sync() throws IOException {
        log.sync();
        logEnd.update(new LogEnd(lastTerm, log.lastIndex()));
    }

    public void truncateFrom(long index) throws IOException {
        lastTerm = log.termBefore(index);
        // Lowered first, or a crash in between would look like lost entries.
        if (index <= logEnd.end().index() && logEnd.lostEnd().equals(LogEnd.EMPTY)) {
            logEnd.update(new LogEnd(lastTerm, index - 1));
        }
        log.truncateFrom(index);
    }

    public void resetLog(long index, int term) throws IOException {
        lastTerm = term;
        logEnd.update(new LogEnd(term, index));
        log.reset(index, term);
    }

    /** Reads entries from {@code from} on: at least one, and as many as fit; empty if they were deleted. */
    public List<Entry> read(long from, long to, int bytesMax) throws IOException {
        return log.read(from, to, bytesMax);
    }

    /**
     * Writes a snapshot, then deletes the log up to the previous snapshot, except for about {@code retainedBytes}. A
     * follower that is receiving the previous snapshot can thus continue from it. Returns false if a newer snapshot
     * exists.
     *
     * @param voters a dynamic quorum's voters; empty in a static quorum
     * @param staticVoters a static quorum's voters; empty if their directory ids are unknown
     */
    public boolean writeSnapshot(
            long index, int term, VoterSet voters, VoterSet staticVoters, byte[] state, long retainedBytes)
            throws IOException {
        if (index <= snapshots.newest().index()) {
            return false;
        }
        snapshots.write(new SnapshotId(index, term), voters, staticVoters, state);
        log.dropPrefix(snapshots.previous().index(), retainedBytes);
        return true;
    }

    /** The state in the newest snapshot. */
    public byte[] readSnapshot() throws IOException {
        return snapshots.read();
    }

    /** A chunk of a snapshot file. */
    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    public record SnapshotPiece(long totalBytes, byte[] data) {}

    /** Reads a chunk of the snapshot {@code index, term}; null if newer snapshots have replaced it. */
    public @Nullable SnapshotPiece readSnapshotPiece(long index, int term, long offset, int bytesMax)
            throws IOException {
        SnapshotFiles.Chunk chunk = snapshots.readChunk(new SnapshotId(index, term), offset, bytesMax);
        return chunk == null ? null : new SnapshotPiece(chunk.total(), chunk.data());
    }

    public void beginSnapshot() throws IOException {
        snapshots.beginReceiving();
    }

    public void receiveSnapshot(long offset, byte[] data) throws IOException {
        snapshots.receive(offset, data);
    }

    /**
     * Verifies the received snapshot and makes it durable. Returns its voters, which may be empty; null if it is
     * corrupt.
     *
     * @param staticVoters see {@link #writeSnapshot}
     */
    public @Nullable VoterSet finishSnapshot(long index, int term, VoterSet staticVoters) throws IOException {
        return snapshots.finishReceiving(new SnapshotId(index, term), staticVoters);
    }

    public void close() throws IOException {
        snapshots.close();
        logEnd.close();
        log.close();
    }
}
