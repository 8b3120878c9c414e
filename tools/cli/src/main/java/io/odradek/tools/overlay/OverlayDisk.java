package io.odradek.tools.overlay;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A copy-on-write view of a disk. Changes go to a temporary directory that {@link #close} deletes; the underlying disk
 * is only read. Directories cannot be renamed. Confined to one thread while it is modified; afterwards any thread may
 * read it.
 */
public final class OverlayDisk extends WrappedDisk implements Closeable {
    private final Disk underlying;

    /** By directory, the files that were opened for writing, renamed, or deleted (empty). */
    private final Map<Path, Map<Path, Optional<OverlayFile>>> entries = new HashMap<>();

    private final Set<Path> newDirectories = new HashSet<>();
    private @Nullable Path scratch;

    public OverlayDisk(Disk underlying) {
        super(underlying);
        this.underlying = underlying;
    }

    /** Whether the file differs from the file of that name on the underlying disk. */
    public boolean isChanged(Path path) {
        return isOverlaid(path)
                && !overlaid(path).map(file -> file.isSameAs(path)).orElse(false);
    }

    private boolean isOverlaid(Path path) {
        return entries.getOrDefault(path.getParent(), Map.of()).containsKey(path);
    }

    private Optional<OverlayFile> overlaid(Path path) {
        return entries.getOrDefault(path.getParent(), Map.of()).getOrDefault(path, Optional.empty());
    }

    private void put(Path path, @Nullable OverlayFile file) {
        entries.computeIfAbsent(path.getParent(), _ -> new HashMap<>()).put(path, Optional.ofNullable(file));
    }

    private OverlayFile existing(Path path) throws IOException {
        if (!isOverlaid(path)) {
            try (DiskFile file = underlying.open(path, Disk.Mode.READ)) {
                put(path, new OverlayFile(underlying, path, file.size(), this::newScratchFile));
            }
        }
        return overlaid(path).orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private Path newScratchFile() throws IOException {
        if (scratch == null) {
            scratch = Files.createTempDirectory("odradek-recovery");
        }
        return Files.createTempFile(scratch, "", "");
    }

    @Override
    public DiskFile open(Path path, Disk.Mode mode) throws IOException {
        if (mode == Disk.Mode.READ && !isOverlaid(path)) {
            return underlying.open(path, mode);
        }
        if (mode == Disk.Mode.CREATE && !exists(path)) {
            put(path, OverlayFile.empty(underlying, path, this::newScratchFile));
        }
        return existing(path);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return isOverlaid(path) ? overlaid(path).isPresent() : newDirectories.contains(path) || underlying.exists(path);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        Set<Path> all = new TreeSet<>(underlying.list(directory));
        newDirectories.stream().filter(one -> directory.equals(one.getParent())).forEach(all::add);
        all.addAll(entries.getOrDefault(directory, Map.of()).keySet());
        return all.stream()
                .filter(path -> !isOverlaid(path) || overlaid(path).isPresent())
                .toList();
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return !isOverlaid(path) && (newDirectories.contains(path) || underlying.isDirectory(path));
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        for (Path path = directory; path != null && !exists(path); path = path.getParent()) {
            newDirectories.add(path);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        OverlayFile file = existing(from);
        put(from, null);
        put(to, file);
    }

    @Override
    public void delete(Path path) {
        put(path, null);
    }

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public OptionalLong writtenMs(Path file) throws IOException {
        return underlying.exists(file) ? underlying.writtenMs(file) : OptionalLong.empty();
    }

    @Override
    public void close() throws IOException {
        if (scratch != null) {
            for (Path file : new NioDisk().list(scratch)) {
                Files.delete(file);
            }
            Files.delete(scratch);
            scratch = null;
        }
    }
}
