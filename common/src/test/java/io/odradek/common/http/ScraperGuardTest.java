package io.odradek.common.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScraperGuardTest {
    private static final InetAddress NODE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    @Test
    void aSecuredProcessWithoutATokenAdmitsOnlyItsOwnHost() {
        assertTrue(new ScraperGuard(false, "").admits(OTHER, NODE, "kafka.test", null));
        var guard = new ScraperGuard(true, "");
        assertTrue(guard.admits(NODE, NODE, "192.0.2.1:9404", null));
        assertFalse(guard.admits(NODE, NODE, "rebound.test", null));
        assertFalse(guard.admits(OTHER, NODE, "localhost", "Bearer "));
    }

    @Test
    void onlyTheCurrentTokenIsAccepted(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "one\n");
        var guard = new ScraperGuard(false, file.toString());
        assertTrue(guard.admits(OTHER, NODE, "kafka.test", "Bearer one"));
        assertFalse(guard.admits(OTHER, NODE, "kafka.test", null));

        Files.writeString(file, "two");
        assertFalse(guard.admits(OTHER, NODE, "kafka.test", "Bearer one"));
        assertTrue(guard.admits(OTHER, NODE, "kafka.test", "bearer two"));

        Files.delete(file);
        assertFalse(guard.admits(OTHER, NODE, "kafka.test", "Bearer "));
        assertThrows(IllegalArgumentException.class, () -> new ScraperGuard(true, file.toString()));
    }
}
