package io.odradek.sim;

import static java.util.Objects.requireNonNull;

import io.odradek.log.io.SimDisk;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.Role;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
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
 * Replaces, rolls back or corrupts the disks that hold the controllers' metadata log. Committed entries must stay on a
 * majority, so the next fault waits until the previous victim has caught up and is a voter again.
 */
final class ControllerDiskFaults {
    /** By this index, a new cluster's log has recorded its voters' directory ids, if it ever does. */
    private static final long DIRECTORIES_BOUND_INDEX = 20;

    private final SimEnvironment world;
    private final List<SimHost> voters;

    /** The Raft core of each controller's latest incarnation, also while it is down. */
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

    /** Whether every controller has recovered the entries that it lost. */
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

    /** The other controller with the shortest durable log. */
    Optional<SimHost> lagging(SimHost excluded) {
        return voters.stream()
                .filter(host -> host != excluded && cores.containsKey(host.id()))
                .min(Comparator.comparingLong(
                        host -> requireNonNull(cores.get(host.id())).durableIndex()));
    }

    /** Whether every controller has durably recorded that directory as a voter. */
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
     * Kills {@code host} and replaces or rolls back its metadata disk, if that is safe.
     *
     * @return the kind of fault, or empty if none was injected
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
                done.get().equals("exchanged")
                        ? "controller's disk replaced"
                        : "controller's disk restored from an older copy");
    }

    /** Kills a controller and permanently corrupts one file of its metadata log, if all controllers are caught up. */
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
        return Optional.of("controller's file corrupted");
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
     * Whether the other controllers have durably recorded this voter's directory id, so that an empty disk cannot vote
     * in its place. A log that records no directory ids imposes no wait.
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
     * Whether the controller may lose its recent state. That is undetectable, so all others must have its entries and
     * know its term, and none may be a candidate.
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
