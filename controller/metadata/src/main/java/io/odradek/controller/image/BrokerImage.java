package io.odradek.controller.image;

import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A broker's registration in the metadata image; {@code rack} is empty if it has none.
 *
 * @param logDirs the ids of its online log directories
 * @param servedOffsets the metadata offset at which each directory last served, as reported by the broker;
 *     includes offline directories, which may come back with replicas
 * @param features as registered; see {@link #level}
 */
public record BrokerImage(
        int id,
        long epoch,
        UUID incarnationId,
        List<Endpoint> endpoints,
        String rack,
        boolean fenced,
        boolean inControlledShutdown,
        List<UUID> logDirs,
        Map<UUID, Long> servedOffsets,
        List<String> features) {

    public BrokerImage {
        servedOffsets = Map.copyOf(servedOffsets);
        features = List.copyOf(features);
    }

    /** A broker that has reported no served offsets or features. */
    public BrokerImage(
            int id,
            long epoch,
            UUID incarnationId,
            List<Endpoint> endpoints,
            String rack,
            boolean fenced,
            boolean inControlledShutdown,
            List<UUID> logDirs) {
        this(id, epoch, incarnationId, endpoints, rack, fenced, inControlledShutdown, logDirs, Map.of(), List.of());
    }

    /** An advertised listener. */
    public record Endpoint(String listener, String host, int port, String securityProtocol) {}

    /** Whether the registrations are equivalent for clients and peers, ignoring served offsets. */
    public boolean equalsIgnoringServedOffsets(BrokerImage other) {
        return epoch == other.epoch
                && endpoints.equals(other.endpoints)
                && rack.equals(other.rack)
                && fenced == other.fenced
                && inControlledShutdown == other.inControlledShutdown
                && logDirs.equals(other.logDirs);
    }

    /**
     * Whether an import filled its log directories and it has not started on them yet. Every other broker has a
     * listener.
     */
    public boolean isAwaitedFromImport() {
        return endpoints.isEmpty() && !logDirs.isEmpty();
    }

    /** The highest cluster level that it supports. A broker that has yet to start after an import is of this release. */
    public int level() {
        return isAwaitedFromImport() ? ClusterLevel.LATEST : ReleaseLevels.levelOfBroker(features);
    }

    /** Whether that log directory is online, or not known to be offline. */
    public boolean hasOnline(UUID directory) {
        // The list is also empty if the last directory failed before the broker registered.
        boolean unreported = logDirs.isEmpty() && servedOffsets.isEmpty();
        return directory.equals(PartitionImage.UNASSIGNED) || unreported || logDirs.contains(directory);
    }

    public Optional<Endpoint> endpoint(String listener) {
        return endpoints.stream().filter(e -> e.listener().equals(listener)).findFirst();
    }
}
