package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import java.util.ArrayList;

/**
 * The voter sets in the log, by index. The latest is in effect, committed or not (Raft thesis §4.1); if it is
 * truncated, the previous one applies again. Grows with every change, and is trimmed at every snapshot.
 */
public final class VoterHistory {

    private record VoterSetAt(long index, VoterSet voters) {}

    /** By increasing index; never empty. Index 0 holds the configured voters. */
    private final ArrayList<VoterSetAt> sets = new ArrayList<>();

    private boolean predatesDirectoryIds;

    public VoterHistory(VoterSet initial) {
        sets.add(new VoterSetAt(0, initial));
    }

    public VoterSet latest() {
        return sets.getLast().voters;
    }

    /** The log index of the latest set; 0 if it was never written to the log. */
    public long latestIndex() {
        return sets.getLast().index;
    }

    /** The set before the latest, if it is still known. */
    VoterSet previous() {
        return sets.get(Math.max(0, sets.size() - 2)).voters;
    }

    private VoterSetAt entryAt(long index) {
        for (VoterSetAt entry : sets.reversed()) {
            if (entry.index <= index) {
                return entry;
            }
        }
        return sets.getFirst();
    }

    long indexAt(long index) {
        return entryAt(index).index;
    }

    /** The set as of {@code index}; empty if the log had none by then. */
    public VoterSet at(long index) {
        VoterSetAt entry = entryAt(index);
        return entry.index == 0 ? VoterSet.NONE : entry.voters;
    }

    /** Also used to load the history at startup. */
    public void append(long index, VoterSet voters) {
        RaftInvariants.check(index > latestIndex(), "voter set indexes increase", index, latestIndex());
        sets.add(new VoterSetAt(index, voters));
    }

    /**
     * Notes that the log has commands before any directory binding, so the quorum predates directory ids. A blank node
     * is then not one of its voters.
     */
    public void lived() {
        if (latestIndex() == 0 && !predatesDirectoryIds) {
            predatesDirectoryIds = true;
            sets.set(
                    0,
                    new VoterSetAt(
                            0,
                            new VoterSet(latest().voters().stream()
                                    .map(voter -> voter.on(Voter.KEPT_DIRECTORY))
                                    .toList())));
        }
    }

    void truncateFrom(long index) {
        while (sets.size() > 1 && sets.getLast().index >= index) {
            sets.removeLast();
        }
    }

    /** Installs the voters of a snapshot up to {@code index}; empty if the snapshot has none. */
    public void snapshot(long index, VoterSet voters) {
        VoterSetAt base = voters.isEmpty() ? entryAt(index) : new VoterSetAt(index, voters);
        sets.removeIf(since -> since.index <= index);
        sets.addFirst(base);
    }

    /** Drops the sets that were superseded before {@code index}, which truncation can no longer restore. */
    void dropBefore(long index) {
        VoterSetAt base = entryAt(index);
        sets.removeIf(since -> since.index < base.index);
    }
}
