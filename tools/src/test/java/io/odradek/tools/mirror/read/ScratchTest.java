package io.odradek.tools.mirror.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.mirror.compare.Marks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchTest {
    @Test
    void hashesBeyondTheHeapsShareAreKeptInAFileThatLeavesNoTrace(@TempDir Path folder) throws IOException {
        try (var scratch = new Scratch(folder)) {
            var marks = new Marks(0, scratch);
            LongStream.range(0, 1_000_000).forEach(n -> marks.add(3 * n, n, n, n, n));
            assertTrue(LongStream.range(0, 1_000_000).allMatch(n -> marks.offset(n) == 3 * n));
            assertTrue(scratch.next().isDirect());
            try (var files = Files.list(folder)) {
                assertEquals(List.of(), files.toList());
            }
        }
    }
}
