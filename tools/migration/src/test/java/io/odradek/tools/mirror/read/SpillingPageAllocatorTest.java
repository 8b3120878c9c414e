package io.odradek.tools.mirror.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.mirror.compare.RecordDigests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpillingPageAllocatorTest {
    @Test
    void hashesBeyondTheHeapLimitSpillToAnUnlinkedFile(@TempDir Path directory) throws IOException {
        try (var allocator = new SpillingPageAllocator(directory)) {
            var digests = new RecordDigests(0, allocator);
            LongStream.range(0, 1_000_000).forEach(n -> digests.add(3 * n, n, n, n, n));
            assertTrue(LongStream.range(0, 1_000_000).allMatch(n -> digests.offset(n) == 3 * n));
            assertTrue(allocator.next().isDirect());
            try (var files = Files.list(directory)) {
                assertEquals(List.of(), files.toList());
            }
        }
    }
}
