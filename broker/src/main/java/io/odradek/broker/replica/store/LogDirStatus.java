package io.odradek.broker.replica.store;

import io.odradek.broker.config.ConfiguredLogDirs;
import io.odradek.broker.metadata.ServedOffsetStore;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This broker's log directories, as it shows them to others. Thread-safe. */
public final class LogDirStatus {
    private final ConfiguredLogDirs configured;
    private final LogDirectories usable;
    private final ServedOffsetWriter servedOffsetStore;
    private final List<UUID> uncleanLogDirs;
    private final Shard control;
    private Consumer<List<UUID>> failureListener = _ -> {};
    private volatile List<UUID> cordoned = List.of();

    /**
     * @param usable those of {@code configured} that the start could use
     * @param control where failures are told
     */
    public LogDirStatus(
            ConfiguredLogDirs configured, LogDirectories usable, ServedOffsetWriter servedOffsetStore, Durability durability, Shard control) {
        this.configured = configured;
        this.usable = usable;
        this.servedOffsetStore = servedOffsetStore;
        this.control = control;
        this.uncleanLogDirs = usable.all().stream()
                .filter(directory -> mayLackRecords(directory, durability))
                .map(LogDirectory::id)
                .toList();
    }

    private static boolean mayLackRecords(LogDirectory directory, Durability durability) {
        // Releases 1 and 2 did not record their policy; it was most likely the present one.
        return directory.isBlank()
                || directory.mayLackUnflushed()
                || (durability == Durability.PAGE_CACHE && !directory.wasCleanShutdown());
    }

    /** The ids of those that the start could use. */
    public List<UUID> ids() {
        return usable.all().stream().map(LogDirectory::id).toList();
    }

    /** As of which metadata offset each of them had last served, as it remembered at the start. */
    public Map<UUID, Long> servedOffsets() {
        return usable.all().stream().collect(Collectors.toMap(LogDirectory::id, LogDirectory::servedOffset));
    }

    /** Those that take no new replicas (KIP-1066). */
    public List<UUID> cordoned() {
        return cordoned;
    }

    public void cordon(List<UUID> ids) {
        cordoned = List.copyOf(ids);
    }

    public ServedOffsetStore servedOffsetStore() {
        return servedOffsetStore;
    }

    /** Whether the start found some that it could not use. */
    public boolean startedWithOfflineDirs() {
        return usable.all().size() < configured.count();
    }

    /**
     * Those whose logs may lack records this broker had acknowledged, as registration must say:
     * blank ones, or all after a crash under page-cache durability.
     */
    public List<UUID> uncleanLogDirs() {
        return uncleanLogDirs;
    }

    /**
     * @param listener the ids of all that failed since the start, each time there is one more; on the
     *     control shard
     */
    public void onFailure(Consumer<List<UUID>> listener) {
        control.execute(() -> {
            failureListener = listener;
            if (!failed().isEmpty()) {
                notifyFailure();
            }
        });
    }

    /** One more has failed. To be called on the control shard. */
    public void notifyFailure() {
        failureListener.accept(failed());
    }

    private List<UUID> failed() {
        return usable.all().stream()
                .filter(directory -> !directory.isOnline())
                .map(LogDirectory::id)
                .toList();
    }

    /** Whether {@code log.dirs} names it, be it usable or not. */
    public boolean isConfigured(Path directory) {
        return Stream.concat(configured.unusable().stream(), configured.usable().keySet().stream())
                .anyMatch(path -> path.toAbsolutePath().equals(directory));
    }

    /** The one at an absolute path, if it works. */
    public @Nullable LogDirectory online(Path directory) {
        @Nullable LogDirectory match = usable.findByPath(directory);
        return match != null && match.isOnline() ? match : null;
    }

    /** All of {@code log.dirs}, as they are now. */
    public List<ConfiguredLogDirs.State> states() {
        List<ConfiguredLogDirs.State> states = new ArrayList<>();
        Set<Path> offline = new LinkedHashSet<>(configured.usable().keySet());
        offline.addAll(configured.unusable());
        for (LogDirectory directory : usable.all()) {
            if (directory.isOnline()) {
                states.add(new ConfiguredLogDirs.State(directory.path(), directory.id(), true));
                offline.remove(directory.path());
            }
        }
        offline.forEach(path -> states.add(new ConfiguredLogDirs.State(path, Uuids.ZERO, false)));
        return states;
    }
}
