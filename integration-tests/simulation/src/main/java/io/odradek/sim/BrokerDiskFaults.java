package io.odradek.sim;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimEnvironment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes log directories out of brokers: empty ones are in their place, or older copies, or nothing.
 *
 * <p>What was taken out lies on a shelf, and no other disk is touched meanwhile. It never returns while a partition that has
 * another eligible replica lacks a leader: the cluster must recover those without it. So it returns only as the last copy of a
 * partition, or as a further fault. Nothing is put back that would cost records which only the disk in its place has.
 */
final class BrokerDiskFaults {
    private static final long MS = 1_000_000;
    private static final long POLL_MS = 200;
    private static final long WATCH_MS = 50;
    private static final long REMOVED_MS_MAX = 8_000;

    /** For the controllers to see that a host is down, and to let others lead. */
    private static final int FAILOVER_POLLS = 30;

    /** For the partitions that can be led without the shelf. */
    private static final int SETTLE_POLLS = 20;

    private final SimEnvironment world;
    private final List<SimHost> hosts;
    private final List<SimHost> brokers;
    private final boolean flushed;
    private final SplittableRandom random;
    private final DiskBackups backups;
    private @Nullable Removal removal;
    private boolean restoring;
    private boolean settling;

    /** What is on the shelf. */
    private static final class Removal {
        final SimHost host;
        final Drives.RemovedDrives removedDrives;

        /** Whether there is something in its place. */
        final boolean replaced;

        /** Of the brokers that ran at the host while it had what is on the shelf. */
        final Set<UUID> previousIncarnations;

        /** Whether another one has registered since. */
        boolean replacementUsed;

        /** The cluster has to do without it: it is never put back. */
        boolean destroyed;

        Removal(SimHost host, Drives.RemovedDrives removedDrives, boolean replaced) {
            this.host = host;
            this.removedDrives = removedDrives;
            this.replaced = replaced;
            this.previousIncarnations = host.incarnations();
        }
    }

    /**
     * @param flushed whether what was acknowledged is on disks: else nobody loses power
     */
    BrokerDiskFaults(SimEnvironment world, List<SimHost> hosts, DiskBackups backups, boolean flushed, SplittableRandom random) {
        this.world = world;
        this.hosts = hosts;
        this.brokers = hosts.stream().filter(host -> host.plan().broker()).toList();
        this.backups = backups;
        this.flushed = flushed;
        this.random = random;
    }

    // ------------------------------------------------------------------ out

    /** What was done to whom. */
    record Injected(SimHost host, String description) {}

    /**
     * Takes some out of a broker, whose process dies if there is one.
     *
     * @param allDie whether the caller kills all other nodes in the same instant
     * @return what was done to whom, if anything was
     */
    Optional<Injected> inject(SplittableRandom rng, boolean allDie) {
        Optional<ClusterImage> image = metadata();
        if (removal != null || image.isEmpty()) {
            return Optional.empty();
        }
        SimHost victim = victim(image.get(), rng);
        List<Path> paths = new ArrayList<>(victim.drives().logDirs());
        boolean some = paths.size() > 1 && rng.nextInt(3) > 0;
        if (some) {
            paths = List.of(paths.get(rng.nextInt(paths.size())));
        }
        int kind = rng.nextInt(some ? 3 : 2);
        boolean older = backups.isFromEarlierIncarnation(victim) && serves(victim, image.get());
        boolean dispensable = allDie && flushed && othersHoldEverything(victim.id(), image.get());
        if (flushed && rng.nextBoolean()) {
            victim.cutPower();
        } else {
            victim.kill();
        }
        Drives.RemovedDrives removedDrives = victim.drives().takeOut(paths);
        Optional<String> back = kind == 0 && older ? backups.restore(victim, paths) : Optional.empty();
        boolean missing = kind == 2;
        if (back.isEmpty() && !missing) {
            victim.drives().replace(paths, rng);
        }
        Removal now = new Removal(victim, removedDrives, !missing);
        now.destroyed = dispensable && !missing;
        removal = now;
        watch(now);
        String description = missing ? "missing" : back.orElse("exchanged");
        world.note("node %d: %s %s".formatted(victim.id(), paths, description));
        after(rng.nextLong(REMOVED_MS_MAX), () -> end(now));
        return Optional.of(new Injected(victim, "disk " + (back.isPresent() ? "set back" : description)));
    }

    /** Whether each of its partitions has another in-sync replica, and no controller is about to commit a change of that. */
    private boolean othersHoldEverything(int id, ClusterImage image) {
        return hosts.stream()
                        .filter(host -> host.plan().controller())
                        .map(SimHost::controller)
                        .allMatch(controller -> controller != null
                                && controller.raft().status().lastIndex()
                                        == controller.raft().status().commitIndex()
                                && controller.committed().offset() == image.offset())
                && partitions(image)
                        .filter(p -> p.isReplica(id))
                        .allMatch(p -> p.isr().stream().anyMatch(other -> other != id));
    }

    /** Mostly one who is alone in sync for some partition, if there is one. */
    private SimHost victim(ClusterImage image, SplittableRandom rng) {
        List<SimHost> last =
                brokers.stream().filter(host -> isSoleIsrMember(host.id(), image)).toList();
        List<SimHost> some = last.isEmpty() || rng.nextInt(4) == 0 ? brokers : last;
        return some.get(rng.nextInt(some.size()));
    }

    private static boolean isSoleIsrMember(int id, ClusterImage image) {
        return partitions(image)
                .anyMatch(p -> p.isr().equals(List.of(id)) && p.replicas().size() > 1);
    }

    private static Stream<PartitionImage> partitions(ClusterImage image) {
        return image.topics().values().stream().flatMap(topic -> topic.partitions().stream());
    }

    /** Sees whether what is in the place of the shelf is ever used. */
    private void watch(Removal removed) {
        if (removed.equals(removal)) {
            metadata().ifPresent(image -> checkRegistration(removed, image));
            after(WATCH_MS, () -> watch(removed));
        }
    }

    private static void checkRegistration(Removal removed, ClusterImage image) {
        @Nullable BrokerImage registered = image.brokers().get(removed.host.id());
        removed.replacementUsed |= registered != null && !removed.previousIncarnations.contains(registered.incarnationId());
    }

    // ------------------------------------------------------------------ and back

    /** Throws away what was taken out, or puts it back, as soon as either can be done. */
    private void end(Removal removed) {
        if (settling || !removed.equals(removal)) {
            return;
        }
        after(POLL_MS + random.nextLong(2000), () -> end(removed));
        if (restoring) {
            return;
        }
        boolean old = random.nextBoolean();
        if (!old && canDiscard(removed)) {
            discard(removed);
        } else if (old && othersHaveRecovered(removed) && mayBePutBack(removed, true)) {
            putBack(removed);
        }
    }

    /** No more harm: what can be led without the shelf is, and what cannot gets its disk back. */
    void settle() {
        settling = true;
        settle(0);
    }

    private void settle(int polls) {
        Removal removed = removal;
        if (removed == null) {
            return;
        }
        int next = restoring ? 0 : polls + 1;
        removed.destroyed &= !isOnlyIntactCopy(removed);
        if (restoring) {
            // Not in its way.
        } else if (removed.host.isUp() && canDiscard(removed)) {
            discard(removed);
        } else if ((polls >= SETTLE_POLLS || !removed.replaced) && othersHaveRecovered(removed) && mayBePutBack(removed, true)) {
            putBack(removed);
        }
        after(POLL_MS, () -> settle(next));
    }

    private void discard(Removal removed) {
        world.note(
                "node %d does without %s".formatted(removed.host.id(), removed.removedDrives.ids().keySet()));
        removal = null;
    }

    /** Whether the host serves what is in the place of the shelf, and every partition is led. */
    private boolean canDiscard(Removal removed) {
        return removed.replaced
                && metadata().filter(image -> serves(removed.host, image)).isPresent()
                && metadata().stream()
                        .flatMap(BrokerDiskFaults::partitions)
                        .allMatch(p -> p.leader() != PartitionImage.NO_LEADER);
    }

    /** Whether every partition has a leader, except those of which only the shelf's host is known to have all records. */
    private boolean othersHaveRecovered(Removal removed) {
        return metadata()
                .filter(image -> image.topics().values().stream()
                        .allMatch(topic -> topic.partitions().stream()
                                .allMatch(p ->
                                        p.leader() != PartitionImage.NO_LEADER || needsRemovedDisk(removed, topic.name(), p))))
                .isPresent();
    }

    private boolean needsRemovedDisk(Removal removed, String topic, PartitionImage p) {
        return otherHolders(removed, p).allMatch(host -> hasQuarantinedTail(host, topic + "-" + p.partition()));
    }

    /** Whether a partition has no leader because all its other copies have a torn write that looks like corruption. */
    private boolean isOnlyIntactCopy(Removal removed) {
        return metadata().stream()
                .flatMap(image -> image.topics().values().stream())
                .anyMatch(topic -> topic.partitions().stream()
                        .anyMatch(p -> p.leader() == PartitionImage.NO_LEADER
                                && otherHolders(removed, p).findAny().isPresent()
                                && needsRemovedDisk(removed, topic.name(), p)));
    }

    private Stream<SimHost> otherHolders(Removal removed, PartitionImage p) {
        List<Integer> holders = p.eligibleLeaderReplicas().isEmpty() ? p.lastKnownElr() : p.eligibleLeaderReplicas();
        return brokers.stream().filter(host -> host != removed.host && holders.contains(host.id()));
    }

    /** A power cut left whole batches after a hole. Only another copy can show that this was not corruption. */
    private static boolean hasQuarantinedTail(SimHost host, String log) {
        return host.disk().files().stream()
                .anyMatch(file -> file.toString().matches(".*/\\.quarantine/\\d+/" + log + "/.*"));
    }

    private static boolean serves(SimHost host, ClusterImage image) {
        var broker = host.broker();
        var registered = image.brokers().get(host.id());
        return broker != null
                && registered != null
                && registered.incarnationId().equals(broker.incarnationId())
                && !registered.fenced();
    }

    /**
     * Whether nothing would be missed of what is in the place of the shelf: others have all that
     * was acknowledged since, and nobody will wait for it.
     *
     * @param running while the host is in sync, another one is enough
     */
    private boolean mayBePutBack(Removal removed, boolean running) {
        if (removed.destroyed || !removed.replaced) {
            return !removed.destroyed;
        }
        Optional<ClusterImage> image = metadata();
        if (image.isEmpty()) {
            return false;
        }
        int id = removed.host.id();
        checkRegistration(removed, image.get());
        if (!removed.replacementUsed) {
            return true;
        }
        // Until it is fenced, new partitions may be given to it.
        return (running || isFenced(id, image.get()))
                && partitions(image.get())
                        .filter(p -> p.isReplica(id) && isReplacementDirectory(removed, p.directory(id)))
                        .allMatch(p -> canDoWithout(p, id, running));
    }

    private static boolean isFenced(int id, ClusterImage image) {
        @Nullable BrokerImage registered = image.brokers().get(id);
        return registered == null || registered.fenced();
    }

    private boolean canDoWithout(PartitionImage partition, int id, boolean running) {
        if (partition.isr().contains(id)) {
            return running && partition.isr().size() > 1;
        }
        boolean led = partition.leader() != PartitionImage.NO_LEADER;
        boolean trusted = partition.eligibleLeaderReplicas().contains(id)
                || partition.lastKnownElr().contains(id);
        // Whoever leads has all of it; it may die once more before another has, but not in calm.
        return !trusted || (led && settling);
    }

    private static boolean isReplacementDirectory(Removal removed, UUID directory) {
        return directory.equals(PartitionImage.UNASSIGNED)
                || removed.removedDrives.ids().keySet().stream()
                        .anyMatch(path -> removed.host.drives().idOf(path).equals(Optional.of(directory)));
    }

    private void putBack(Removal removed) {
        removed.host.kill();
        removed.host.holdForMaintenance(true);
        restoring = true;
        putBack(removed, FAILOVER_POLLS);
    }

    private void putBack(Removal removed, int pollsLeft) {
        if (mayBePutBack(removed, false)) {
            removed.host.drives().takeOut(removed.removedDrives.ids().keySet());
            removed.host.drives().putBack(removed.removedDrives);
            world.note(
                    "node %d: %s is back".formatted(removed.host.id(), removed.removedDrives.ids().keySet()));
            removal = null;
        } else if (pollsLeft > 0) {
            after(POLL_MS, () -> putBack(removed, pollsLeft - 1));
            return;
        }
        restoring = false;
        removed.host.holdForMaintenance(false);
        removed.host.start();
    }

    private Optional<ClusterImage> metadata() {
        return LatestMetadata.of(hosts);
    }

    private void after(long ms, Runnable task) {
        Scheduler scheduler = world.scheduler();
        scheduler.after(ms * MS, task);
    }
}
