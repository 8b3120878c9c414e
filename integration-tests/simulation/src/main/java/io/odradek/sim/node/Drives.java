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
 * The file systems of a simulated host, each with its directory id. They can be removed and put back while no process
 * runs.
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

    /** Formats the file systems of a new host. */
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

    /** The directory id with which a host's directory is first formatted. */
    public static UUID firstId(int host, int number) {
        return new UUID(77 + number, host);
    }

    /** Creates empty directories in place of missing ones, with their original ids. */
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

    /** Formats paths as a {@code log.dirs} value. */
    static String list(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(","));
    }

    /** The configured {@code log.dirs}. */
    public List<Path> logDirs() {
        return logDirs;
    }

    /** The {@code log.dirs} that are mounted, in the configured order. */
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

    /** The directory id of the file system that holds a file. */
    public Optional<UUID> idOf(Path file) {
        return ids.entrySet().stream()
                .filter(one -> file.startsWith(one.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    public boolean has(Collection<Path> paths) {
        return ids.keySet().containsAll(paths);
    }

    /** File systems that were removed from their host. */
    public record RemovedDrives(List<SimDisk.Shelved> contents, Map<Path, UUID> ids) {}

    /** Unmounts these file systems. */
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

    /** Mounts the file systems again, replacing whatever is at their paths. */
    public void putBack(RemovedDrives removed) {
        removed.contents().forEach(disk::putBack);
        ids.putAll(removed.ids());
    }

    /** Replaces these file systems with empty ones that have new ids. */
    public void replace(Collection<Path> paths, RandomGenerator random) {
        takeOut(paths);
        Map<Path, UUID> blank = new LinkedHashMap<>();
        paths.forEach(path -> blank.put(path, new UUID(random.nextLong(), random.nextLong())));
        format(blank);
    }

    /**
     * Copies all file systems to a separate disk.
     *
     * @param torn whether unsynced data may be missing, as in a virtual machine snapshot
     */
    public Drives copy(SplittableRandom random, boolean torn) {
        SimDisk copy = disk.copy(random);
        if (torn) {
            copy.crash();
        }
        return new Drives(copy, logDirs, new LinkedHashMap<>(ids));
    }
}
