package io.odradek.broker.app.startup;

import com.sun.management.UnixOperatingSystemMXBean;
import io.odradek.broker.diagnostics.ProductionConcern;
import io.odradek.broker.replica.HostLimits;
import io.odradek.config.node.NodeTopology;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads what the machine or container allows this process. Thread-safe. */
public final class HostProbe {
    private HostProbe() {}

    /** Empty where Java does not report them, as on Windows. */
    public static Optional<HostLimits> limits() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os
                ? Optional.of(new HostLimits(
                        os.getMaxFileDescriptorCount(),
                        os.getTotalMemorySize(),
                        Runtime.getRuntime().maxMemory()))
                : Optional.empty();
    }

    public static List<ProductionConcern> concerns(NodeTopology node) {
        List<Path> directories = new ArrayList<>(node.broker() ? node.logDirs() : List.of());
        directories.add(node.metadataDir());
        return limits().map(limits -> ProductionConcern.of(directories, limits)).orElse(List.of());
    }
}
