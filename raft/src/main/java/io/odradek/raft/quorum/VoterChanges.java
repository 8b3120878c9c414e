package io.odradek.raft.quorum;

import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.VoterChange;
import io.odradek.raft.VoterChange.Outcome.Refused;
import io.odradek.raft.VoterChange.Reason;
import java.util.Optional;

/** Validates a voter change and applies it to a voter set. */
public final class VoterChanges {

    private VoterChanges() {}

    /** Why {@code change} cannot be applied to {@code voters}; empty if it can. */
    public static Optional<Refused> validate(VoterSet voters, VoterChange change) {
        return switch (change) {
            case VoterChange.Add(Voter added) -> validateAdd(voters, added);
            case VoterChange.Remove(int id, var directory) -> {
                if (!voters.contains(id, directory)) {
                    yield notFound(voters, id, directory.toString(), "removed");
                }
                yield voters.size() > 1
                        ? Optional.empty()
                        : reject(
                                Reason.LAST_VOTER,
                                "Controller %d is the last voter: add another before you remove it.".formatted(id));
            }
            case VoterChange.Update(Voter updated) ->
                voters.contains(updated.id(), updated.directoryId())
                        ? Optional.empty()
                        : notFound(voters, updated.id(), updated.directoryId().toString(), "updated");
        };
    }

    private static Optional<Refused> validateAdd(VoterSet voters, Voter added) {
        if (added.directoryId().equals(Voter.NO_DIRECTORY)) {
            return reject(
                    Reason.NOT_FOUND,
                    "Controller %d cannot be added without its directory id: see directory.id in its meta.properties."
                            .formatted(added.id()));
        }
        Optional<Voter> existing = voters.byId(added.id());
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        return reject(
                Reason.DUPLICATE,
                existing.get().is(added.id(), added.directoryId())
                        ? "Controller %d with directory %s is already a voter."
                                .formatted(added.id(), added.directoryId())
                        : "Controller %d is a voter with directory %s, which is not %s: remove that voter first, then add this one."
                                .formatted(added.id(), existing.get().directoryId(), added.directoryId()));
    }

    private static Optional<Refused> notFound(VoterSet voters, int id, String directory, String action) {
        return reject(
                Reason.NOT_FOUND,
                "Controller %d with directory %s is not a voter and cannot be %s; the voters are %s."
                        .formatted(id, directory, action, describe(voters)));
    }

    private static String describe(VoterSet voters) {
        return String.join(
                ", ",
                voters.voters().stream()
                        .map(v -> v.id() + " (" + v.directoryId() + ")")
                        .toList());
    }

    private static Optional<Refused> reject(Reason reason, String message) {
        return Optional.of(new Refused(reason, message));
    }

    /** {@code voters} after {@code change}, which must be valid. */
    public static VoterSet apply(VoterSet voters, VoterChange change) {
        return switch (change) {
            case VoterChange.Add(Voter added) -> voters.with(added);
            case VoterChange.Remove(int id, var _) -> voters.without(id);
            case VoterChange.Update(Voter updated) -> voters.with(updated);
        };
    }
}
