package io.odradek.sim;

import static java.util.Objects.requireNonNull;

import io.odradek.log.io.SimDisk;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.Role;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimEnvironment;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges, sets back or damages the disks that controllers keep the metadata log on: one at a time,
 * for what was committed must stay on a majority, and the next one only once the first has caught
 * up and has a vote again.
 */
final class ControllerDiskFaults {
    /** By then the log of a new cluster has long named its voters' directories, if it ever does. */
    private static final long DIRECTORIES_BOUND_INDEX = 20;

    private final SimEnvironment world;
    private final List<SimHost> voters;

    /** Each controller's last life, also while it is down. */
    private final Map<Integer, RaftCore> cores = new HashMap<>();

    private @Nullable SimHost recovering;
    private long catchUpIndex;
    private long committed;

    ControllerDiskFaults(SimEnvironment world, List<SimHost> hosts) {
        this.world = world;
        this.voters = hosts.stream().filter(host -> host.plan().controller()).toList();
    }

    void onRaftStep(int host, RaftCore core) {
        cores.put(host, core);
        committed = Math.max(committed, core.commitIndex());
    }

    /** Whether none lacks anything that it had. */
    boolean allCaughtUp() {
        SimHost victim = recovering;
        if (victim != null) {
            RaftCore core = cores.get(victim.id());
            if (core != null
                    && core.commitIndex() >= catchUpIndex
                    && core.durableIndex() >= catchUpIndex
                    && hasVote(victim.id(), core)) {
                world.note("controller %d has caught up".formatted(victim.id()));
                recovering = null;
            }
        }
        return recovering == null;
    }

    /** Who of the others has the shortest log. */
    Optional<SimHost> lagging(SimHost excluded) {
        return voters.stream()
                .filter(host -> host != excluded && cores.containsKey(host.id()))
                .min(Comparator.comparingLong(
                        host -> requireNonNull(cores.get(host.id())).durableIndex()));
    }

    /** Whether all others count that disk's vote, for good. */
    private boolean hasVote(int id, RaftCore core) {
        for (SimHost other : voters) {
            RaftCore peer = cores.get(other.id());
            if (peer == null
                    || !peer.votersAt(durableCommitIndex(peer)).contains(id, core.directoryId())
                    || !peer.voters().contains(id, core.directoryId())) {
                return false;
            }
        }
        return true;
    }

    private static long durableCommitIndex(RaftCore core) {
        return Math.min(core.commitIndex(), core.durableIndex());
    }

    /**
     * Does it to {@code host}, if that can be done; the process dies.
     *
     * @return what was done, if anything was
     */
    Optional<String> inject(SimHost host, DiskBackups backups, SplittableRandom rng) {
        if (!isRedundant() || !voters.contains(host) || !allCaughtUp()) {
            return Optional.empty();
        }
        Optional<String> done = Optional.empty();
        if (rng.nextInt(3) == 0 && mayBeRolledBack(host)) {
            host.kill();
            done = backups.restore(host, List.of(Drives.METADATA));
        } else if (mayBeReplaced(host)) {
            host.kill();
            host.drives().replace(List.of(Drives.METADATA), rng);
            done = Optional.of("exchanged");
        }
        if (done.isEmpty()) {
            return done;
        }
        markRecovering(host);
        world.note("controller %d: its disk is %s".formatted(host.id(), done.get()));
        return Optional.of(
                done.get().equals("exchanged") ? "controller's disk exchanged" : "controller's disk set back");
    }

    /** Damages one file of a controller's metadata log for good, if the quorum is whole; the process dies. */
    Optional<String> damage(SimHost host, SplittableRandom rng) {
        if (!allCaughtUp() || !mayBeReplaced(host)) {
            return Optional.empty();
        }
        host.kill();
        SimDisk disk = host.disk();
        disk.crashAtOperation(-1);
        disk.failAtOperation(-1);
        disk.capacity(Long.MAX_VALUE);
        List<Path> files = disk.files().stream()
                .filter(file -> Drives.METADATA.equals(file.getParent()))
                .sorted()
                .toList();
        List<FileFault> harms = List.copyOf(EnumSet.complementOf(EnumSet.of(FileFault.OLDER_COPY)));
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path file = files.get(rng.nextInt(files.size()));
        FileFault harm = harms.get(rng.nextInt(harms.size()));
        world.note("controller %d: %s is %s".formatted(host.id(), file, harm));
        harm.apply(host, file, disk, rng);
        markRecovering(host);
        return Optional.of("controller's file damaged");
    }

    boolean isRedundant() {
        return voters.size() >= 3;
    }

    private void markRecovering(SimHost host) {
        recovering = host;
        catchUpIndex = committed;
        RaftCore last = cores.remove(host.id());
        if (last != null) {
            catchUpIndex = Math.max(catchUpIndex, last.log().lastIndex());
        }
    }

    /**
     * Whether the others' disks say which directory had the vote, so that an empty one cannot give
     * it. Where the log never says that there is nothing to wait for.
     */
    private boolean mayBeReplaced(SimHost host) {
        for (SimHost other : voters) {
            RaftCore peer = cores.get(other.id());
            if (other == host) {
                continue;
            }
            if (peer == null || durableCommitIndex(peer) <= DIRECTORIES_BOUND_INDEX) {
                return false;
            }
            boolean bindsAny = peer.votersAt(durableCommitIndex(peer)).voters().stream()
                    .anyMatch(v -> !v.directoryId().equals(Voter.NO_DIRECTORY));
            boolean bindsHost = peer.votersAt(durableCommitIndex(peer)).byId(host.id()).stream()
                    .noneMatch(v -> v.directoryId().equals(Voter.NO_DIRECTORY));
            if (bindsAny && !bindsHost) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a controller may forget what happened lately: nobody can notice that, so all others
     * must hold what it held, and know its term, in which nobody asks for votes any more.
     */
    private boolean mayBeRolledBack(SimHost host) {
        RaftCore own = cores.get(host.id());
        if (own == null) {
            return false;
        }
        long last = own.log().lastIndex();
        for (SimHost other : voters) {
            RaftCore peer = cores.get(other.id());
            if (other != host
                    && (peer == null
                            || peer.term() < own.term()
                            || peer.role() == Role.CANDIDATE
                            || peer.durableIndex() < last
                            || !peer.log().matches(last, own.log().lastTerm()))) {
                return false;
            }
        }
        return true;
    }
}
