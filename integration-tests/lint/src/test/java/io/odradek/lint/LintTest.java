package io.odradek.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each check finds a planted problem. */
final class LintTest {
    @Test
    void nullAwayErrorsAndErrorProneWarningsAreFindings(@TempDir Path directory) throws IOException {
        assertEquals("[]", analyze(directory, "String name() { return \"a\"; }"));
        assertTrue(analyze(directory, "String name() { return null; }").contains("[NullAway]"));
        assertTrue(analyze(directory, "private int idle;").contains("[UnusedVariable]"));
    }

    @Test
    void checkReportsAnUnformattedFileAndFormatRepairsIt(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("Sample.java"), "import java.util.List;class Sample{ }");
        assertTrue(Format.check(file, false).isPresent());
        assertEquals(Optional.empty(), Format.check(file, true));
        assertEquals("class Sample {}", Files.readString(file).strip());
        assertEquals(Optional.empty(), Format.check(file, false));
    }

    private static String analyze(Path directory, String member) throws IOException {
        String source = "package sample; @org.jspecify.annotations.NullMarked class Sample { " + member + " }";
        Path file = Files.writeString(directory.resolve("Sample.java"), source);
        return StaticAnalysis.check(List.of(file), System.getProperty("java.class.path"))
                .toString();
    }
}
