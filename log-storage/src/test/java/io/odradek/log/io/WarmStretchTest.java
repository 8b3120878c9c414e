package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class WarmStretchTest {
    private static final int MIB = 1 << 20;
    private static final int PAGE = 4096;

    private final WarmStretch stretch = new WarmStretch();
    private long coldAt = Long.MAX_VALUE;
    private int questions;
    private long askedBytes;

    private final SharedFile file = new SharedFile(
            new WrappedDisk.File(new SimDisk(new SplittableRandom(1)).open(Path.of("/f"), Disk.Mode.CREATE)) {
                @Override
                public boolean isCached(long position, int bytes) {
                    questions++;
                    askedBytes += bytes;
                    return coldAt < position || coldAt >= position + bytes;
                }
            });

    WarmStretchTest() throws IOException {}

    @Test
    void whoReadsOnAsksSeldomAndAboutEachPageOnce() {
        for (long at = 0; at < 320L * MIB; at += MIB) { // As a fetch does: its beginning, its end, all of it.
            assertTrue(stretch.has(file, at, PAGE) && stretch.has(file, at + MIB, PAGE) && stretch.has(file, at, MIB));
        }
        assertTrue(questions <= 25, () -> questions + " questions");
        assertTrue(askedBytes <= 340L * MIB, () -> askedBytes + " bytes");
    }

    @Test
    void aColdByteIsFoundWhereverTheReaderGoes() {
        SplittableRandom random = new SplittableRandom(2);
        for (int round = 0; round < 200; round++) {
            stretch.forget();
            coldAt = random.nextInt(60 * MIB);
            long at = 0;
            for (int i = 0; i < 100; i++) {
                at = Math.max(0, at + random.nextInt(-4 * MIB, 5 * MIB));
                int bytes = random.nextInt(1, 3 * MIB);
                assertEquals(coldAt < at || coldAt >= at + bytes, stretch.has(file, at, bytes));
            }
        }
    }
}
