package io.odradek.sim;

import io.odradek.sim.node.Drives;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimEnvironment;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Copies of hosts' disks, for operators who have backups or take snapshots of virtual machines. The
 * last one of each host is kept.
 */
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
     * @param flushed whether what was acknowledged is on disks: else nobody takes a snapshot of a
     *     running machine without having it flush all
     */
    DiskBackups(SimEnvironment world, List<SimHost> hosts, boolean flushed, SplittableRandom random) {
        this.world = world;
        this.hosts = hosts;
        this.flushed = flushed;
        this.random = random;
    }

    /**
     * From now on some host, whether it runs, was killed or has stopped, is copied again and again.
     */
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

    /** Nobody makes any more. */
    void end() {
        ended = true;
        last.clear();
    }

    /**
     * Whether a process was started since the last copy, which that one does not know of. Nobody
     * can tell a copy from the disk itself if the same process has used both.
     */
    boolean isFromEarlierIncarnation(SimHost host) {
        Backup backup = last.get(host.id());
        return backup != null && backup.incarnation < host.startCount();
    }

    /** Sets some of a host's directories back to its last copy, if there is one. */
    Optional<String> restore(SimHost host, Collection<Path> paths) {
        Backup backup = last.get(host.id());
        if (backup == null || !backup.drives.has(paths)) {
            return Optional.empty();
        }
        host.drives().takeOut(paths);
        host.drives().putBack(backup.drives.takeOut(paths));
        return Optional.of("set back to what was there at %.3f s".formatted(backup.atNanos / 1e9));
    }
}
