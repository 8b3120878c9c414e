package io.odradek.sim;

import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Takes copies of hosts' disks, as backups or virtual machine snapshots do. Keeps the latest copy of each host. */
final class DiskBackups {
    private static final long MS = 1_000_000;
    private static final long EVERY_MS_MAX = 5_000;

    private final SimEnvironment world;
    private final List<SimHost> hosts;
    private final boolean flushed;
    private final SplittableRandom random;
    private final Map<Integer, Backup> last = new HashMap<>();
    private boolean ended;

    private record Backup(Drives drives, long atNanos, int incarnation) {}

    /**
     * @param flushed whether acknowledged records are fsynced; if not, a copy of a running host includes its
     *     unsynced data
     */
    DiskBackups(SimEnvironment world, List<SimHost> hosts, boolean flushed, SplittableRandom random) {
        this.world = world;
        this.hosts = hosts;
        this.flushed = flushed;
        this.random = random;
    }

    /** Starts copying random hosts periodically, whether they are running, killed or stopped. */
    void begin() {
        world.scheduler().after(random.nextLong(EVERY_MS_MAX) * MS, () -> {
            if (ended) {
                return;
            }
            SimHost host = hosts.get(random.nextInt(hosts.size()));
            if (!host.isDamaged()) {
                copy(host);
            }
            begin();
        });
    }

    private void copy(SimHost host) {
        boolean torn = flushed && host.isUp() && random.nextBoolean();
        last.put(
                host.id(),
                new Backup(
                        host.drives().copy(random.split(), torn),
                        world.scheduler().nowNanos(),
                        host.startCount()));
    }

    /** Stops copying and discards the copies. */
    void end() {
        ended = true;
        last.clear();
    }

    /**
     * Whether the host has restarted since its latest copy. A copy cannot be told from the original disk if the same
     * process used both.
     */
    boolean isFromEarlierIncarnation(SimHost host) {
        Backup backup = last.get(host.id());
        return backup != null && backup.incarnation < host.startCount();
    }

    /** Restores some of a host's directories from its latest copy, if there is one. */
    Optional<String> restore(SimHost host, Collection<Path> paths) {
        Backup backup = last.get(host.id());
        if (backup == null || !backup.drives.has(paths)) {
            return Optional.empty();
        }
        host.drives().takeOut(paths);
        host.drives().putBack(backup.drives.takeOut(paths));
        return Optional.of("restored from the copy taken at %.3f s".formatted(backup.atNanos / 1e9));
    }
}
