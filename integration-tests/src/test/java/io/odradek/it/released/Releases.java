package io.odradek.it.released;

import java.nio.file.Path;
import java.util.Optional;

/** Locates the promises and the stored data of earlier releases. */
final class Releases {
    static final Path HOME = Path.of("released");

    private Releases() {}

    /** The name of the release to record, if this run records one. */
    static Optional<String> recorded() {
        return Optional.ofNullable(System.getProperty("released.record")).filter(n -> !n.isBlank());
    }
}
