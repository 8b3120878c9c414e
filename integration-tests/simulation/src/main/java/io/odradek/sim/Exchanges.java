package io.odradek.sim;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.raft.sim.Scheduler;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.World;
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
final class Exchanges {
    private static final long MS = 1_000_000;
    private static final long LOOK_MS = 200;
    private static final long WATCH_MS = 50;
    private static final long OUT_MS_MAX = 8_000;

    /** For the controllers to see that a host is down, and to let others lead. */
    private static final int LOOKS_FOR_SUCCESSORS = 30;

    /** For the partitions that can be led without the shelf. */
    private static final int LOOKS_IN_CALM = 20;

    private final World world;
    private final List<SimHost> hosts;
    private final List<SimHost> brokers;
    private final boolean flushed;
    private final SplittableRandom random;
    private final Copies copies;
    private @Nullable Out out;
    private boolean atWork;
    private boolean calm;

    /** What is on the shelf. */
    private static final class Out {
        final SimHost host;
        final Drives.Shelf shelf;

        /** Whether there is something in its place. */
        final boolean replaced;

        /** Of the brokers that ran at the host while it had what is on the shelf. */
        final Set<UUID> before;

        /** Whether another one has registered since. */
        boolean served;

        /** The cluster has to do without it: it is never put back. */
        boolean destroyed;

        Out(SimHost host, Drives.Shelf shelf, boolean replaced) {
            this.host = host;
            this.shelf = shelf;
            this.replaced = replaced;
            this.before = host.incarnations();
        }
    }

    /**
     * @param flushed whether what was acknowledged is on disks: else nobody loses power
     */
    Exchanges(World world, List<SimHost> hosts, Copies copies, boolean flushed, SplittableRandom random) {
        this.world = world;
        this.hosts = hosts;
        this.brokers = hosts.stream().filter(host -> host.plan().broker()).toList();
        this.copies = copies;
        this.flushed = flushed;
        this.random = random;
    }

    // ------------------------------------------------------------------ out

    /** What was done to whom. */
    record Struck(SimHost host, String what) {}

    /**
     * Takes some out of a broker, whose process dies if there is one.
     *
     * @param allDie whether the caller kills all other nodes in the same instant
     * @return what was done to whom, if anything was
     */
    Optional<Struck> strike(SplittableRandom drawn, boolean allDie) {
        Optional<ClusterImage> image = metadata();
        if (out != null || image.isEmpty()) {
            return Optional.empty();
        }
        SimHost victim = victim(image.get(), drawn);
        List<Path> paths = new ArrayList<>(victim.drives().logDirs());
        boolean some = paths.size() > 1 && drawn.nextInt(3) > 0;
        if (some) {
            paths = List.of(paths.get(drawn.nextInt(paths.size())));
        }
        int kind = drawn.nextInt(some ? 3 : 2);
        boolean older = copies.knowsLess(victim) && serves(victim, image.get());
        boolean dispensable = allDie && flushed && othersHoldEverything(victim.id(), image.get());
        if (flushed && drawn.nextBoolean()) {
            victim.cutPower();
        } else {
            victim.kill();
        }
        Drives.Shelf shelf = victim.drives().takeOut(paths);
        Optional<String> back = kind == 0 && older ? copies.restore(victim, paths) : Optional.empty();
        boolean missing = kind == 2;
        if (back.isEmpty() && !missing) {
            victim.drives().replace(paths, drawn);
        }
        Out now = new Out(victim, shelf, !missing);
        now.destroyed = dispensable && !missing;
        out = now;
        watch(now);
        String what = missing ? "missing" : back.orElse("exchanged");
        world.note("node %d: %s %s".formatted(victim.id(), paths, what));
        after(drawn.nextLong(OUT_MS_MAX), () -> end(now));
        return Optional.of(new Struck(victim, "disk " + (back.isPresent() ? "set back" : what)));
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
    private SimHost victim(ClusterImage image, SplittableRandom drawn) {
        List<SimHost> last =
                brokers.stream().filter(host -> isLast(host.id(), image)).toList();
        List<SimHost> some = last.isEmpty() || drawn.nextInt(4) == 0 ? brokers : last;
        return some.get(drawn.nextInt(some.size()));
    }

    private static boolean isLast(int id, ClusterImage image) {
        return partitions(image)
                .anyMatch(p -> p.isr().equals(List.of(id)) && p.replicas().size() > 1);
    }

    private static Stream<PartitionImage> partitions(ClusterImage image) {
        return image.topics().values().stream().flatMap(topic -> topic.partitions().stream());
    }

    /** Sees whether what is in the place of the shelf is ever used. */
    private void watch(Out it) {
        if (it.equals(out)) {
            metadata().ifPresent(image -> note(it, image));
            after(WATCH_MS, () -> watch(it));
        }
    }

    private static void note(Out it, ClusterImage image) {
        @Nullable BrokerImage registered = image.brokers().get(it.host.id());
        it.served |= registered != null && !it.before.contains(registered.incarnationId());
    }

    // ------------------------------------------------------------------ and back

    /** Throws away what was taken out, or puts it back, as soon as either can be done. */
    private void end(Out it) {
        if (calm || !it.equals(out)) {
            return;
        }
        after(LOOK_MS + random.nextLong(2000), () -> end(it));
        if (atWork) {
            return;
        }
        boolean old = random.nextBoolean();
        if (!old && isNeedless(it)) {
            discard(it);
        } else if (old && othersHaveRecovered(it) && mayBePutBack(it, true)) {
            putBack(it);
        }
    }

    /** No more harm: what can be led without the shelf is, and what cannot gets its disk back. */
    void settle() {
        calm = true;
        settle(0);
    }

    private void settle(int looks) {
        Out it = out;
        if (it == null) {
            return;
        }
        int next = atWork ? 0 : looks + 1;
        it.destroyed &= !isOnlyWitness(it);
        if (atWork) {
            // Not in its way.
        } else if (it.host.isUp() && isNeedless(it)) {
            discard(it);
        } else if ((looks >= LOOKS_IN_CALM || !it.replaced) && othersHaveRecovered(it) && mayBePutBack(it, true)) {
            putBack(it);
        }
        after(LOOK_MS, () -> settle(next));
    }

    private void discard(Out it) {
        world.note(
                "node %d does without %s".formatted(it.host.id(), it.shelf.ids().keySet()));
        out = null;
    }

    /** Whether the host serves what is in the place of the shelf, and every partition is led. */
    private boolean isNeedless(Out it) {
        return it.replaced
                && metadata().filter(image -> serves(it.host, image)).isPresent()
                && metadata().stream()
                        .flatMap(Exchanges::partitions)
                        .allMatch(p -> p.leader() != PartitionImage.NO_LEADER);
    }

    /** Whether every partition has a leader, except those of which only the shelf's host is known to have all records. */
    private boolean othersHaveRecovered(Out it) {
        return metadata()
                .filter(image -> image.topics().values().stream()
                        .allMatch(topic -> topic.partitions().stream()
                                .allMatch(p ->
                                        p.leader() != PartitionImage.NO_LEADER || needsShelf(it, topic.name(), p))))
                .isPresent();
    }

    private boolean needsShelf(Out it, String topic, PartitionImage p) {
        return otherHolders(it, p).allMatch(host -> hasQuarantinedTail(host, topic + "-" + p.partition()));
    }

    /** Whether a partition has no leader because all its other copies have a torn write that looks like corruption. */
    private boolean isOnlyWitness(Out it) {
        return metadata().stream()
                .flatMap(image -> image.topics().values().stream())
                .anyMatch(topic -> topic.partitions().stream()
                        .anyMatch(p -> p.leader() == PartitionImage.NO_LEADER
                                && otherHolders(it, p).findAny().isPresent()
                                && needsShelf(it, topic.name(), p)));
    }

    private Stream<SimHost> otherHolders(Out it, PartitionImage p) {
        List<Integer> holders = p.eligibleLeaderReplicas().isEmpty() ? p.lastKnownElr() : p.eligibleLeaderReplicas();
        return brokers.stream().filter(host -> host != it.host && holders.contains(host.id()));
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
    private boolean mayBePutBack(Out it, boolean running) {
        if (it.destroyed || !it.replaced) {
            return !it.destroyed;
        }
        Optional<ClusterImage> image = metadata();
        if (image.isEmpty()) {
            return false;
        }
        int id = it.host.id();
        note(it, image.get());
        if (!it.served) {
            return true;
        }
        // Until it is fenced, new partitions may be given to it.
        return (running || isFenced(id, image.get()))
                && partitions(image.get())
                        .filter(p -> p.isReplica(id) && isInPlaceOfShelf(it, p.directory(id)))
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
        return !trusted || (led && calm);
    }

    private static boolean isInPlaceOfShelf(Out it, UUID directory) {
        return directory.equals(PartitionImage.UNASSIGNED)
                || it.shelf.ids().keySet().stream()
                        .anyMatch(path -> it.host.drives().idOf(path).equals(Optional.of(directory)));
    }

    private void putBack(Out it) {
        it.host.kill();
        it.host.openCase(true);
        atWork = true;
        putBack(it, LOOKS_FOR_SUCCESSORS);
    }

    private void putBack(Out it, int looksLeft) {
        if (mayBePutBack(it, false)) {
            it.host.drives().takeOut(it.shelf.ids().keySet());
            it.host.drives().putBack(it.shelf);
            world.note(
                    "node %d: %s is back".formatted(it.host.id(), it.shelf.ids().keySet()));
            out = null;
        } else if (looksLeft > 0) {
            after(LOOK_MS, () -> putBack(it, looksLeft - 1));
            return;
        }
        atWork = false;
        it.host.openCase(false);
        it.host.start();
    }

    private Optional<ClusterImage> metadata() {
        return LatestMetadata.of(hosts);
    }

    private void after(long ms, Runnable task) {
        Scheduler scheduler = world.scheduler();
        scheduler.after(ms * MS, task);
    }
}
