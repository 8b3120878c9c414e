package io.odradek.common.version;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The version and commit of a build.
 *
 * @param commit the first 8 digits of its hash, or {@code unknown} if the sources came neither from a clone nor from
 *     {@code git archive}. Uncommitted changes do not show.
 */
public record BuildInfo(String version, String commit) {
    private static final Pattern HASH = Pattern.compile("^[0-9a-f]{40,}$", Pattern.MULTILINE);

    /** The build that is running. {@code common/pom.xml} and {@code .gitattributes} fill in the files. */
    public static final BuildInfo CURRENT =
            of(resource("version.txt"), inLibs("commit.txt"), resource("archive-commit.txt"));

    /** Either commit may be empty, a placeholder, or Git's error message. */
    static BuildInfo of(String version, String headCommit, String archiveCommit) {
        String commit = HASH.matcher(archiveCommit + "\n" + headCommit)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .map(hash -> hash.substring(0, 8))
                .orElse("unknown");
        return new BuildInfo(version.isBlank() ? "unknown" : version.strip(), commit);
    }

    private static String resource(String name) {
        try (var in = BuildInfo.class.getResourceAsStream(name)) {
            return in == null ? "" : new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty outside a distribution. The class's code source would be where the AOT cache was made, not where it is. */
    private static String inLibs(String name) {
        String home = System.getProperty("odradek.home");
        if (home == null) {
            return "";
        }
        try (var in = Path.of(home, "libs", name).toUri().toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException | InvalidPathException _) {
            return "";
        }
    }

    @Override
    public String toString() {
        return version + ", commit " + commit;
    }
}
