package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class CachedRangeTest {
    private static final int MIB = 1 << 20;
    private static final int PAGE = 4096;

    private final CachedRange range = new CachedRange();
    private long coldAt = Long.MAX_VALUE;
    private int checks;
    private long checkedBytes;

    private final SharedFile file = new SharedFile(
            new WrappedDisk.File(new SimDisk(new SplittableRandom(1)).open(Path.of("/f"), Disk.Mode.CREATE)) {
                @Override
                public boolean isCached(long position, int bytes) {
                    checks++;
                    checkedBytes += bytes;
                    return coldAt < position || coldAt >= position + bytes;
                }
            });

    CachedRangeTest() throws IOException {}

    @Test
    void aSequentialReaderChecksRarelyAndEachPageOnce() {
        // The access pattern of a fetch: its start, its end, then all of it.
        for (long at = 0; at < 320L * MIB; at += MIB) {
            assertTrue(range.isCached(file, at, PAGE)
                    && range.isCached(file, at + MIB, PAGE)
                    && range.isCached(file, at, MIB));
        }
        assertTrue(checks <= 25, () -> checks + " checks");
        assertTrue(checkedBytes <= 340L * MIB, () -> checkedBytes + " bytes");
    }

    @Test
    void anUncachedByteIsDetectedInAnyAccessPattern() {
        SplittableRandom random = new SplittableRandom(2);
        for (int round = 0; round < 200; round++) {
            range.clear();
            coldAt = random.nextInt(60 * MIB);
            long at = 0;
            for (int i = 0; i < 100; i++) {
                at = Math.max(0, at + random.nextInt(-4 * MIB, 5 * MIB));
                int bytes = random.nextInt(1, 3 * MIB);
                assertEquals(coldAt < at || coldAt >= at + bytes, range.isCached(file, at, bytes));
            }
        }
    }
}
