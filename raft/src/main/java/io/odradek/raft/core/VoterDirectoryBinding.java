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
 * How the log of a static quorum learns which directory each voter's id stands for, so that a blank
 * disk gets no credit for what the one before it promised.
 *
 * <p>A leader writes down a directory as soon as it hears it under an id that none was known for:
 * before the first command is proposed, those whose copies committed anything are named. An
 * exchanged disk is a change of two voters, and takes two entries: first nobody has that vote, then
 * the new directory does. So majorities of any two sets in use share a voter (thesis §4.1), even if
 * the old disk is put back.
 *
 * <p>The names are the payload of an entry that is otherwise a no-op: nodes of versions that know
 * voters by their ids alone keep it, pass it on, and take no notice.
 */
final class VoterDirectoryBinding {

    private final RaftState state;
    private final LeaderReplication replication;

    VoterDirectoryBinding(RaftState state, LeaderReplication replication) {
        this.state = state;
        this.replication = replication;
    }

    /** After every step of a leader. */
    void afterStep() {
        LeaderState leadership = state.leadership;
        if (leadership == null || !state.bindsVoterDirectories() || leadership.transferring) {
            return;
        }
        boolean committed = state.commitIndex >= leadership.noOpIndex && state.history.latestIndex() <= state.commitIndex;
        if (committed && isDue(leadership)) {
            state.append(List.of(entry(state, state.log.lastIndex() + 1, next(leadership))));
            replication.advanceCommit();
            replication.replicate();
        }
    }

    /** An entry that names the directories of {@code voters}. */
    static Entry entry(RaftState state, long index, VoterSet voters) {
        return new Entry(index, state.term, Entry.Kind.NO_OP, VoterSetFormat.encode(voters));
    }

    /** {@code voters}, some of them on other directories. */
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

    /** Every name that is new, or else one disk that was exchanged. */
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

    /** The directory that is to follow the one {@code voter} has; null while none is. */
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
        // Whoever was never there before has nothing to forget. Anyone else may be blank.
        boolean ready = current.equals(Voter.NO_DIRECTORY) || follower.hasCaughtUpSinceAdmission();
        return ready ? follower.directory : null;
    }
}
