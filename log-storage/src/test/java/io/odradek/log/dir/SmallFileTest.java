package io.odradek.log.dir;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SmallFileTest {

    @Test
    void anOversizedFileIsRefusedWithItsPathAndTheLimit() throws IOException {
        var disk = new SimDisk(new SplittableRandom(1));
        Path path = Path.of("/meta.properties");
        SmallFile.replace(disk, path, "x".repeat((1 << 20) + 1));
        String message = String.valueOf(assertThrows(IOException.class, () -> SmallFile.read(disk, path))
                .getMessage());
        assertTrue(message.contains("/meta.properties") && message.contains("exceeds the limit"), message);
    }
}
