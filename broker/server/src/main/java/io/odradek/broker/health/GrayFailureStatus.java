package io.odradek.broker.health;

import io.odradek.wire.control.Demotion;
import java.nio.file.Path;
import java.util.List;

/**
 * A broker's own gray failure status, and its effect on the health routes.
 *
 * @param fsyncMs the latency of its slowest log directory, or the age of an fsync that has not returned
 * @param limitedTo the faulty log directories, if the demotion spares the others; otherwise empty
 */
public record GrayFailureStatus(Demotion demotion, long fsyncMs, List<Path> limitedTo) {
    private static final long HUNG_MS = 30_000;

    public boolean isDemoted() {
        return demotion != Demotion.NOT_DEMOTED;
    }

    /**
     * Liveness fails only if this disk hangs while those of other brokers work, because a restart does not fix an
     * outage of shared storage. Nor does it fail while other log directories work, which a restart would interrupt.
     */
    public List<String> livenessProblems() {
        return isDemoted() && limitedTo.isEmpty() ? hung() : List.of();
    }

    public List<String> readinessProblems() {
        return switch (demotion) {
            case NOT_DEMOTED -> hung();
            case SLOW_DISK ->
                demoted(
                        "its disk is much slower than those of the other brokers (latest fsync: %d ms). Check the disks of log.dirs."
                                .formatted(fsyncMs));
            case FULL_DISK ->
                demoted(
                        "a log directory is full. Free some space in log.dirs, and check its quota and the limit on open files.");
            case UNREACHABLE ->
                demoted(
                        "connections between it and other brokers fail. Check the network and the advertised inter-broker listener.");
            case UNRECOGNIZED -> demoted("see the log of the active controller.");
        };
    }

    private List<String> demoted(String reason) {
        return List.of("This broker is demoted: " + reason
                + (limitedTo.isEmpty() ? "" : " Only the replicas in %s are affected.".formatted(limitedTo)));
    }

    private List<String> hung() {
        return fsyncMs < HUNG_MS
                ? List.of()
                : List.of("An fsync has taken %d s. Check the disks of log.dirs.".formatted(fsyncMs / 1000));
    }
}
