package io.odradek.sim;

import static java.util.Objects.requireNonNull;

import io.odradek.log.io.SimDisk;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.Role;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileHarm;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.World;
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
final class QuorumDisks {
    /** By then the log of a new cluster has long named its voters' directories, if it ever does. */
    private static final long NAMED_BY_INDEX = 20;

    private final World world;
    private final List<SimHost> voters;

    /** Each controller's last life, also while it is down. */
    private final Map<Integer, RaftCore> cores = new HashMap<>();

    private @Nullable SimHost behind;
    private long wanted;
    private long committed;

    QuorumDisks(World world, List<SimHost> hosts) {
        this.world = world;
        this.voters = hosts.stream().filter(host -> host.plan().controller()).toList();
    }

    void stepped(int host, RaftCore core) {
        cores.put(host, core);
        committed = Math.max(committed, core.commitIndex());
    }

    /** Whether none lacks anything that it had. */
    boolean areWhole() {
        SimHost harmed = behind;
        if (harmed != null) {
            RaftCore core = cores.get(harmed.id());
            if (core != null
                    && core.commitIndex() >= wanted
                    && core.durableIndex() >= wanted
                    && hasVote(harmed.id(), core)) {
                world.note("controller %d has caught up".formatted(harmed.id()));
                behind = null;
            }
        }
        return behind == null;
    }

    /** Who of the others has the shortest log. */
    Optional<SimHost> lagging(SimHost than) {
        return voters.stream()
                .filter(host -> host != than && cores.containsKey(host.id()))
                .min(Comparator.comparingLong(
                        host -> requireNonNull(cores.get(host.id())).durableIndex()));
    }

    /** Whether all others count that disk's vote, for good. */
    private boolean hasVote(int id, RaftCore core) {
        for (SimHost other : voters) {
            RaftCore peer = cores.get(other.id());
            if (peer == null
                    || !peer.votersAt(certain(peer)).contains(id, core.directoryId())
                    || !peer.voters().contains(id, core.directoryId())) {
                return false;
            }
        }
        return true;
    }

    private static long certain(RaftCore core) {
        return Math.min(core.commitIndex(), core.durableIndex());
    }

    /**
     * Does it to {@code host}, if that can be done; the process dies.
     *
     * @return what was done, if anything was
     */
    Optional<String> strike(SimHost host, Copies copies, SplittableRandom drawn) {
        if (!isRedundant() || !voters.contains(host) || !areWhole()) {
            return Optional.empty();
        }
        Optional<String> done = Optional.empty();
        if (drawn.nextInt(3) == 0 && mayBeSetBack(host)) {
            host.kill();
            done = copies.restore(host, List.of(Drives.METADATA));
        } else if (mayBeExchanged(host)) {
            host.kill();
            host.drives().replace(List.of(Drives.METADATA), drawn);
            done = Optional.of("exchanged");
        }
        if (done.isEmpty()) {
            return done;
        }
        harmed(host);
        world.note("controller %d: its disk is %s".formatted(host.id(), done.get()));
        return Optional.of(
                done.get().equals("exchanged") ? "controller's disk exchanged" : "controller's disk set back");
    }

    /** Damages one file of a controller's metadata log for good, if the quorum is whole; the process dies. */
    Optional<String> damage(SimHost host, SplittableRandom drawn) {
        if (!areWhole() || !mayBeExchanged(host)) {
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
        List<FileHarm> harms = List.copyOf(EnumSet.complementOf(EnumSet.of(FileHarm.OLDER_COPY)));
        if (files.isEmpty()) {
            return Optional.empty();
        }
        Path file = files.get(drawn.nextInt(files.size()));
        FileHarm harm = harms.get(drawn.nextInt(harms.size()));
        world.note("controller %d: %s is %s".formatted(host.id(), file, harm));
        harm.apply(host, file, disk, drawn);
        harmed(host);
        return Optional.of("controller's file damaged");
    }

    boolean isRedundant() {
        return voters.size() >= 3;
    }

    private void harmed(SimHost host) {
        behind = host;
        wanted = committed;
        RaftCore last = cores.remove(host.id());
        if (last != null) {
            wanted = Math.max(wanted, last.log().lastIndex());
        }
    }

    /**
     * Whether the others' disks say which directory had the vote, so that an empty one cannot give
     * it. Where the log never says that there is nothing to wait for.
     */
    private boolean mayBeExchanged(SimHost host) {
        for (SimHost other : voters) {
            RaftCore peer = cores.get(other.id());
            if (other == host) {
                continue;
            }
            if (peer == null || certain(peer) <= NAMED_BY_INDEX) {
                return false;
            }
            boolean namesSome = peer.votersAt(certain(peer)).voters().stream()
                    .anyMatch(v -> !v.directoryId().equals(Voter.NO_DIRECTORY));
            boolean namesIt = peer.votersAt(certain(peer)).byId(host.id()).stream()
                    .noneMatch(v -> v.directoryId().equals(Voter.NO_DIRECTORY));
            if (namesSome && !namesIt) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a controller may forget what happened lately: nobody can notice that, so all others
     * must hold what it held, and know its term, in which nobody asks for votes any more.
     */
    private boolean mayBeSetBack(SimHost host) {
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
