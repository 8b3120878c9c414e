package io.odradek.sim;

import io.odradek.log.io.SimDisk;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives one broker a disk that deletes, truncates, corrupts or rolls back single files between restarts. The files are
 * never restored. Enabled in half of the runs in which every acknowledged record is also on another disk.
 */
final class FaultyDiskInjector {
    static final int HOST = 1;

    /** The host's scrub interval, short enough for the scrubber to find corruption that no reader has hit. */
    static final long SCRUB_MS = 5_000;

    private final SimEnvironment world;
    private final List<SimHost> hosts;
    private @Nullable SimDisk older;

    FaultyDiskInjector(SimEnvironment world, List<SimHost> hosts) {
        this.world = world;
        this.hosts = hosts;
    }

    static boolean existsIn(long seed, ClusterSwarm swarm) {
        return seed % 2 == 0
                && swarm.syncFlush()
                && swarm.load().minInSync() >= 2
                && swarm.disks().replacements() == 0;
    }

    /** Half of the time all nodes crash as well, so that the corrupt replica is a candidate for leadership. */
    String inject(SplittableRandom random) {
        SimHost victim = hosts.get(HOST - 1);
        boolean all = random.nextBoolean();
        (all ? hosts : List.of(victim)).forEach(random.nextBoolean() ? SimHost::kill : SimHost::cutPower);
        SimDisk disk = victim.disk();
        disk.crashAtOperation(-1);
        disk.failAtOperation(-1);
        disk.capacity(Long.MAX_VALUE);
        SimDisk now = disk.copy(random.split());
        Path logDir = victim.drives().logDirs().getFirst();
        // Grouped by file type; otherwise the many files of old segments would crowd out the others.
        List<List<Path>> kinds = List.copyOf(disk.files().stream()
                .filter(file -> file.startsWith(logDir) && file.getNameCount() <= logDir.getNameCount() + 2)
                .sorted()
                .collect(Collectors.groupingBy(FaultyDiskInjector::kind, TreeMap::new, Collectors.toList()))
                .values());
        FileFault harm = List.of(FileFault.values()).get(random.nextInt(FileFault.values().length));
        if (!kinds.isEmpty()) {
            List<Path> segments = kinds.stream()
                    .filter(files -> kind(files.getFirst()).equals("log"))
                    .findFirst()
                    .orElse(kinds.getFirst());
            List<Path> files = random.nextBoolean() ? segments : kinds.get(random.nextInt(kinds.size()));
            Path file = files.get(random.nextInt(files.size()));
            Path directory = Objects.requireNonNull(file.getParent());
            Path target = !directory.equals(logDir) && random.nextInt(8) == 0 ? directory : file;
            world.note("node %d: %s is %s".formatted(HOST, target, harm));
            harm.apply(victim, target, older == null ? now : older, random);
        }
        older = now;
        victim.start();
        return "file " + harm.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String kind(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
