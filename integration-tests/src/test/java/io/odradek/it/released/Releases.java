package io.odradek.it.released;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Locates the promises, the stored data and the distributions of earlier releases. */
public final class Releases {
    static final Path HOME = Path.of("released");

    /** The exit status of {@code released/distribution} if the release cannot be built. */
    private static final int CANNOT_BUILD = 3;

    private Releases() {}

    /** The commit of the previous release, which is the only one that CI builds. */
    public static String previous() {
        try {
            return Files.readString(HOME.resolve("previous")).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Builds the release unless that was done before. The test has it as a {@link Prerequisite}. */
    public static Distribution distribution(String commit) {
        var built = Command.of(HOME.resolve("distribution").toAbsolutePath().toString(), commit)
                .within(Duration.ofMinutes(15))
                .run();
        Prerequisite.require(built.status() != CANNOT_BUILD, built.err());
        return new Distribution(Path.of(built.ok().strip()));
    }

    /** The name of the release to record, if this run records one. */
    static Optional<String> recorded() {
        return Optional.ofNullable(System.getProperty("released.record")).filter(n -> !n.isBlank());
    }
}
