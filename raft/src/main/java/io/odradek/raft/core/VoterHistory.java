package io.odradek.raft.core;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import java.util.ArrayList;

/**
 * The voter sets along the log. The last one counts, committed or not (Raft thesis §4.1); when it
 * is cut off, the one before it does again. Grows with changes, and shrinks with every snapshot.
 */
public final class VoterHistory {

    private record VoterSetAt(long index, VoterSet voters) {}

    /** By rising index; never empty. At index 0 stands what was configured. */
    private final ArrayList<VoterSetAt> sets = new ArrayList<>();

    private boolean predatesDirectoryIds;

    public VoterHistory(VoterSet initial) {
        sets.add(new VoterSetAt(0, initial));
    }

    public VoterSet latest() {
        return sets.getLast().voters;
    }

    /** Where the latest stands in the log; 0 when it was never written there. */
    public long latestIndex() {
        return sets.getLast().index;
    }

    /** The one before the latest, if it is still known. */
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

    /** The set as of {@code index}; none when it was not in the log by then. */
    public VoterSet at(long index) {
        VoterSetAt entry = entryAt(index);
        return entry.index == 0 ? VoterSet.NONE : entry.voters;
    }

    /** Also used to fill it at start-up. */
    public void append(long index, VoterSet voters) {
        RaftInvariants.check(index > latestIndex(), "voter sets follow each other", index, latestIndex());
        sets.add(new VoterSetAt(index, voters));
    }

    /**
     * The log holds commands, and names no directories before them: this quorum lived before it
     * told them apart. Whoever is blank is none of its voters.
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

    /** A snapshot up to {@code index} holds {@code voters}; none if it knew of none. */
    public void snapshot(long index, VoterSet voters) {
        VoterSetAt base = voters.isEmpty() ? entryAt(index) : new VoterSetAt(index, voters);
        sets.removeIf(since -> since.index <= index);
        sets.addFirst(base);
    }

    /** What changed before {@code index} can no longer be cut off. */
    void dropBefore(long index) {
        VoterSetAt base = entryAt(index);
        sets.removeIf(since -> since.index < base.index);
    }
}
