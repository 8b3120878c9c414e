package io.odradek.broker.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A broker's {@code log.dirs} as its start found them.
 *
 * @param usable with their ids, in the order of the configuration
 * @param unusable not there, not readable or not formatted; who knows what is in them
 * @param metadataDir the one without which the process cannot go on, for the metadata log is in it
 */
public record ConfiguredLogDirs(Map<Path, UUID> usable, List<Path> unusable, Optional<Path> metadataDir) {

    /** One that works. */
    public static ConfiguredLogDirs of(Path path, UUID id) {
        return new ConfiguredLogDirs(Map.of(path, id), List.of(), Optional.empty());
    }

    /** How many are configured. */
    public int count() {
        return usable.size() + unusable.size();
    }

    /** A directory, and whether it works; if not, its id may be unknown. */
    public record State(Path path, UUID id, boolean online) {}
}
