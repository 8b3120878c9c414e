package io.odradek.raft.core;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Binds each voter id of a static quorum to a directory id in the log, so that a blank disk gets no credit for what its
 * predecessor acknowledged.
 *
 * <p>A leader records a directory id as soon as it sees one for an unbound voter, so every voter that contributed to a
 * commit is bound before the first command is proposed. Replacing a disk changes two voters, and takes two entries: the
 * first leaves the vote vacant, the second gives it to the new directory. The majorities of any two sets in use
 * therefore overlap (thesis §4.1), even if the old disk returns.
 *
 * <p>The bindings are the payload of a no-op entry, which versions that identify voters by node id only store,
 * replicate and ignore.
 */
final class VoterDirectoryBinding {

    private final RaftState state;
    private final LeaderReplication replication;

    VoterDirectoryBinding(RaftState state, LeaderReplication replication) {
        this.state = state;
        this.replication = replication;
    }

    /** Called after every step of a leader. */
    void afterStep() {
        LeaderState leadership = state.leadership;
        if (leadership == null || !state.bindsVoterDirectories() || leadership.transferring) {
            return;
        }
        boolean committed =
                state.commitIndex >= leadership.noOpIndex && state.history.latestIndex() <= state.commitIndex;
        if (committed && isDue(leadership)) {
            state.append(List.of(entry(state, state.log.lastIndex() + 1, next(leadership))));
            replication.advanceCommit();
            replication.replicate();
        }
    }

    /** An entry that records the directory ids of {@code voters}. */
    static Entry entry(RaftState state, long index, VoterSet voters) {
        return new Entry(index, state.term, Entry.Kind.NO_OP, VoterSetFormat.encode(voters));
    }

    /** {@code voters}, with the given directory ids substituted. */
    static VoterSet withDirectories(VoterSet voters, Map<Integer, UUID> directories) {
        VoterSet changed = voters;
        for (Voter voter : voters) {
            UUID other = directories.get(voter.id());
            changed = other == null ? changed : changed.with(voter.on(other));
        }
        return changed;
    }

    private boolean isDue(LeaderState leadership) {
        for (Voter voter : state.voters) {
            if (successor(leadership, voter) != null) {
                return true;
            }
        }
        return false;
    }

    /** The next voter set: all new bindings, or else one step of one disk replacement. */
    private VoterSet next(LeaderState leadership) {
        VoterSet bound = state.voters;
        VoterSet replaced = state.voters;
        for (Voter voter : state.voters) {
            UUID successor = successor(leadership, voter);
            if (successor == null) {
                continue;
            }
            if (Voter.standsForAny(voter.directoryId())) {
                bound = bound.with(voter.on(successor));
            } else if (replaced.equals(state.voters)) {
                boolean vacant = voter.directoryId().equals(Voter.GONE_DIRECTORY);
                replaced = replaced.with(voter.on(vacant ? successor : Voter.GONE_DIRECTORY));
            }
        }
        return bound.equals(state.voters) ? replaced : bound;
    }

    /** The directory id to bind {@code voter} to next; null if there is none yet. */
    private @Nullable UUID successor(LeaderState leadership, Voter voter) {
        UUID current = voter.directoryId();
        if (voter.id() == state.self) {
            return Voter.standsForAny(current) ? state.directory : null;
        }
        FollowerProgress follower = leadership.follower(voter.id());
        if (follower == null
                || !follower.hasResponded
                || Voter.standsForAny(follower.directory)
                || follower.directory.equals(current)) {
            return null;
        }
        // A voter that was never bound has no data to lose. Any other may be blank, and must catch up first.
        boolean ready = current.equals(Voter.NO_DIRECTORY) || follower.hasCaughtUpSinceAdmission();
        return ready ? follower.directory : null;
    }
}
