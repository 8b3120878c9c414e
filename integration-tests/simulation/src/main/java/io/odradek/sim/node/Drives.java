package io.odradek.sim.node;

import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The file systems of a host: each under the id it was formatted with, and each can be taken out
 * and put back while no process runs.
 */
public final class Drives {
    /** Where a controller keeps the metadata log. */
    public static final Path METADATA = Path.of("/data/metadata");

    private static final Path DATA = Path.of("/data");

    private final SimDisk disk;
    private final List<Path> logDirs;
    private final Map<Path, UUID> ids;

    private Drives(SimDisk disk, List<Path> logDirs, Map<Path, UUID> ids) {
        this.disk = disk;
        this.logDirs = logDirs;
        this.ids = ids;
    }

    /** Formats those of a new host. */
    static Drives of(int host, SimDisk disk, int logDirs) {
        List<Path> paths = new ArrayList<>();
        for (int i = 1; i <= logDirs; i++) {
            paths.add(DATA.resolve(i == 1 ? "logs" : "logs" + i));
        }
        Drives drives = new Drives(disk, List.copyOf(paths), new LinkedHashMap<>());
        paths.add(METADATA);
        Map<Path, UUID> first = new LinkedHashMap<>();
        for (int i = 0; i < paths.size(); i++) {
            first.put(paths.get(i), firstId(host, i));
        }
        drives.format(first);
        return drives;
    }

    /** What a host's directories are formatted with before anybody exchanges them. */
    public static UUID firstId(int host, int number) {
        return new UUID(77 + number, host);
    }

    /** Makes empty directories where some are missing, under the ids that those have. */
    void formatMissing(int host) {
        Map<Path, UUID> blank = new LinkedHashMap<>();
        for (int i = 0; i < logDirs.size(); i++) {
            if (!ids.containsKey(logDirs.get(i))) {
                blank.put(logDirs.get(i), firstId(host, i));
            }
        }
        format(blank);
    }

    private void format(Map<Path, UUID> blank) {
        try {
            for (Path path : blank.keySet()) {
                disk.createDirectories(path);
            }
            disk.syncDirectory(Path.of("/"));
            disk.syncDirectory(DATA);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        ids.putAll(blank);
    }

    /** As {@code log.dirs} has it. */
    static String list(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(","));
    }

    /** What {@code log.dirs} names. */
    public List<Path> logDirs() {
        return logDirs;
    }

    /** Those of {@code log.dirs} that are there, in its order. */
    Map<Path, UUID> mounted() {
        Map<Path, UUID> mounted = new LinkedHashMap<>();
        for (Path path : logDirs) {
            UUID id = ids.get(path);
            if (id != null) {
                mounted.put(path, id);
            }
        }
        return mounted;
    }

    /** Of the file system that a file is on. */
    public Optional<UUID> idOf(Path file) {
        return ids.entrySet().stream()
                .filter(one -> file.startsWith(one.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    public boolean has(Collection<Path> paths) {
        return ids.keySet().containsAll(paths);
    }

    /** File systems that are in no host. */
    public record RemovedDrives(List<SimDisk.Shelved> contents, Map<Path, UUID> ids) {}

    /** Takes some out; whoever needs them finds nothing there. */
    public RemovedDrives takeOut(Collection<Path> paths) {
        List<SimDisk.Shelved> contents = new ArrayList<>();
        Map<Path, UUID> taken = new LinkedHashMap<>();
        for (Path path : paths) {
            UUID id = ids.remove(path);
            if (id != null) {
                contents.add(disk.takeOut(path));
                taken.put(path, id);
            }
        }
        return new RemovedDrives(contents, taken);
    }

    /** Puts them where they were, in place of what is there now. */
    public void putBack(RemovedDrives removed) {
        removed.contents().forEach(disk::putBack);
        ids.putAll(removed.ids());
    }

    /** New and empty ones. */
    public void replace(Collection<Path> paths, RandomGenerator random) {
        takeOut(paths);
        Map<Path, UUID> blank = new LinkedHashMap<>();
        paths.forEach(path -> blank.put(path, new UUID(random.nextLong(), random.nextLong())));
        format(blank);
    }

    /**
     * All of them as they are now, on a disk of their own.
     *
     * @param torn as a virtual machine's snapshot has them: what is not synced may be missing
     */
    public Drives copy(SplittableRandom random, boolean torn) {
        SimDisk copy = disk.copy(random);
        if (torn) {
            copy.crash();
        }
        return new Drives(copy, logDirs, new LinkedHashMap<>(ids));
    }
}
