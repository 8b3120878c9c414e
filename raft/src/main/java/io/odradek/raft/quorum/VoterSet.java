package io.odradek.raft.quorum;

import io.odradek.raft.RaftStatus.Voter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * An immutable set of voters, sorted by id. The majorities of two sets that differ by one voter always overlap, which
 * is why voters change one at a time (thesis §4.1).
 */
public record VoterSet(List<Voter> voters) implements Iterable<Voter> {

    public static final VoterSet NONE = new VoterSet(List.of());

    /**
     * @throws IllegalArgumentException if an id occurs twice
     */
    public VoterSet {
        voters = voters.stream().sorted(Comparator.comparingInt(Voter::id)).toList();
        if (voters.stream().map(Voter::id).distinct().count() != voters.size()) {
            throw new IllegalArgumentException("Duplicate id in the voter set: " + voters);
        }
    }

    @Override
    public Iterator<Voter> iterator() {
        return voters.iterator();
    }

    public int size() {
        return voters.size();
    }

    public boolean isEmpty() {
        return voters.isEmpty();
    }

    public Optional<Voter> byId(int id) {
        return voters.stream().filter(voter -> voter.id() == id).findFirst();
    }

    /** Whether the node with this id and directory id is a voter. */
    public boolean contains(int id, UUID directoryId) {
        for (Voter voter : voters) {
            if (voter.is(id, directoryId)) {
                return true;
            }
        }
        return false;
    }

    /** Adds {@code voter}, replacing any voter with the same id. */
    public VoterSet with(Voter voter) {
        List<Voter> changed = new ArrayList<>(without(voter.id()).voters);
        changed.add(voter);
        return new VoterSet(changed);
    }

    /** The same voters, with the directories that {@code recorded} has for them. */
    public VoterSet withDirectoriesOf(VoterSet recorded) {
        return new VoterSet(voters.stream()
                .map(v -> recorded.byId(v.id()).map(n -> v.on(n.directoryId())).orElse(v))
                .toList());
    }

    public VoterSet without(int id) {
        return new VoterSet(voters.stream().filter(voter -> voter.id() != id).toList());
    }

    /** The largest value a majority has reached; see {@link Quorums#reachedByMajority}. */
    public long reachedByMajority(ToLongFunction<Voter> value) {
        return Quorums.reachedByMajority(voters.stream().mapToLong(value).toArray());
    }

    /** The number of voters that are in only one of the two sets, ignoring addresses. */
    public int difference(VoterSet other) {
        return missingIn(other) + other.missingIn(this);
    }

    private int missingIn(VoterSet other) {
        int missing = 0;
        for (Voter voter : voters) {
            missing += other.contains(voter.id(), voter.directoryId()) ? 0 : 1;
        }
        return missing;
    }
}
