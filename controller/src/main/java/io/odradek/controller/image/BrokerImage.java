package io.odradek.controller.image;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A registered broker; {@code rack} is empty when it has none.
 *
 * @param logDirs those of its directories that work
 * @param servedOffsets as of which metadata offset each directory has last served, as it told; also of
 *     those that are away now and may come back with replicas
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
        Map<UUID, Long> servedOffsets) {

    public BrokerImage {
        servedOffsets = Map.copyOf(servedOffsets);
    }

    /** A broker whose directories have told nothing yet. */
    public BrokerImage(
            int id,
            long epoch,
            UUID incarnationId,
            List<Endpoint> endpoints,
            String rack,
            boolean fenced,
            boolean inControlledShutdown,
            List<UUID> logDirs) {
        this(id, epoch, incarnationId, endpoints, rack, fenced, inControlledShutdown, logDirs, Map.of());
    }

    /** An advertised listener. */
    public record Endpoint(String listener, String host, int port, String securityProtocol) {}

    /** Whether it is the same for whoever talks to it, whatever its directories remember. */
    public boolean equalsIgnoringServedOffsets(BrokerImage other) {
        return epoch == other.epoch
                && endpoints.equals(other.endpoints)
                && rack.equals(other.rack)
                && fenced == other.fenced
                && inControlledShutdown == other.inControlledShutdown
                && logDirs.equals(other.logDirs);
    }

    /** An import has filled its directories, and it has not started on them yet: any other has a listener. */
    public boolean isAwaitedFromImport() {
        return endpoints.isEmpty() && !logDirs.isEmpty();
    }

    /** Whether a replica in that directory can be used, as far as one knows. */
    public boolean hasOnline(UUID directory) {
        return directory.equals(PartitionImage.UNASSIGNED) || logDirs.isEmpty() || logDirs.contains(directory);
    }

    public Optional<Endpoint> endpoint(String listener) {
        return endpoints.stream().filter(e -> e.listener().equals(listener)).findFirst();
    }
}
