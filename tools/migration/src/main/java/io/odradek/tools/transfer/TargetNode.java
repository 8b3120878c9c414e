package io.odradek.tools.transfer;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a node will have after an import or export.
 *
 * @param config its {@code server.properties}
 * @param controller null on a broker-only node
 * @param apache whether Apache Kafka will run it
 */
public record TargetNode(
        Path config,
        int id,
        boolean broker,
        List<Path> logDirs,
        Path metadataDir,
        @Nullable Controller controller,
        boolean apache) {

    /**
     * @param dynamic whether the quorum is dynamic, with its voters stored in the metadata log
     */
    public record Controller(String listener, String host, int port, boolean dynamic) {}

    /** All directories without duplicates, those of {@code log.dirs} first. */
    List<Path> directories() {
        return Stream.concat(logDirs.stream(), Stream.of(metadataDir))
                .distinct()
                .toList();
    }

    String verb() {
        return apache ? "export" : "import";
    }
}
