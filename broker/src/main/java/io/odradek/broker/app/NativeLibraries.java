package io.odradek.broker.app;

import io.odradek.log.io.NativeFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees to it that codecs and the network find a folder to load their native libraries from. */
final class NativeLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);

    /** The folder of the node's own log, as the start script says. */
    private static final String LOGS = "kafka.logs.dir";

    private NativeLibraries() {}

    /** Takes a moment; loads nothing. Before anything that may load one. */
    static void prepare(Collection<Path> logDirs) {
        List<Path> fallbacks = new ArrayList<>();
        String logs = System.getProperty(LOGS, "");
        if (!logs.isEmpty()) {
            fallbacks.add(Path.of(logs));
        }
        fallbacks.addAll(logDirs);
        String tmpDir = System.getProperty("java.io.tmpdir", "/tmp");
        Optional<Path> chosen = NativeFolder.choose(fallbacks);
        if (chosen.isEmpty()) {
            LOG.warn(
                    "Native libraries cannot be loaded from {} (mounted noexec, or not writable), nor"
                            + " from {}: records in snappy and zstd cannot be converted here. Set"
                            + " KAFKA_OPTS=-Djava.io.tmpdir=... to a folder from which programs may"
                            + " be run.",
                    tmpDir,
                    fallbacks);
        } else if (!chosen.get().equals(Path.of(tmpDir))) {
            LOG.info("Native libraries are loaded from {}, for {} does not allow it.", chosen.get(), tmpDir);
        }
    }
}
