package io.odradek.broker.replica.store;

import io.odradek.broker.config.LogDirs;
import io.odradek.broker.metadata.DirectoryMemory;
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
public final class BrokerDirectories {
    private final LogDirs configured;
    private final LogDirectories found;
    private final ServedOffsets served;
    private final List<UUID> lackingRecords;
    private final Shard control;
    private Consumer<List<UUID>> failureTold = _ -> {};
    private volatile List<UUID> cordoned = List.of();

    /**
     * @param found those of {@code configured} that the start could use
     * @param control where failures are told
     */
    public BrokerDirectories(
            LogDirs configured, LogDirectories found, ServedOffsets served, Durability durability, Shard control) {
        this.configured = configured;
        this.found = found;
        this.served = served;
        this.control = control;
        this.lackingRecords = found.all().stream()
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
        return found.all().stream().map(LogDirectory::id).toList();
    }

    /** As of which metadata offset each of them had last served, as it remembered at the start. */
    public Map<UUID, Long> served() {
        return found.all().stream().collect(Collectors.toMap(LogDirectory::id, LogDirectory::servedOffset));
    }

    /** Those that take no new replicas (KIP-1066). */
    public List<UUID> cordoned() {
        return cordoned;
    }

    public void cordon(List<UUID> ids) {
        cordoned = List.copyOf(ids);
    }

    public DirectoryMemory memory() {
        return served;
    }

    /** Whether the start found some that it could not use. */
    public boolean beganWithoutSome() {
        return found.all().size() < configured.count();
    }

    /**
     * Those whose logs may lack records this broker had acknowledged, as registration must say:
     * blank ones, or all after a crash under page-cache durability.
     */
    public List<UUID> lackingRecords() {
        return lackingRecords;
    }

    /**
     * @param told the ids of all that failed since the start, each time there is one more; on the
     *     control shard
     */
    public void onFailure(Consumer<List<UUID>> told) {
        control.execute(() -> {
            failureTold = told;
            if (!failed().isEmpty()) {
                tellFailure();
            }
        });
    }

    /** One more has failed. To be called on the control shard. */
    public void tellFailure() {
        failureTold.accept(failed());
    }

    private List<UUID> failed() {
        return found.all().stream()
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
        @Nullable LogDirectory at = found.at(directory);
        return at != null && at.isOnline() ? at : null;
    }

    /** All of {@code log.dirs}, as they are now. */
    public List<LogDirs.State> states() {
        List<LogDirs.State> states = new ArrayList<>();
        Set<Path> offline = new LinkedHashSet<>(configured.usable().keySet());
        offline.addAll(configured.unusable());
        for (LogDirectory directory : found.all()) {
            if (directory.isOnline()) {
                states.add(new LogDirs.State(directory.path(), directory.id(), true));
                offline.remove(directory.path());
            }
        }
        offline.forEach(path -> states.add(new LogDirs.State(path, Uuids.ZERO, false)));
        return states;
    }
}
