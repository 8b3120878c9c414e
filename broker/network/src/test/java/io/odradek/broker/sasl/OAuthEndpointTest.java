package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OAuthEndpointTest {

    @Test
    void anOversizedFileIsRefusedUntilItIsReplaced(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("token"), new byte[(1 << 20) + 1]);
        var endpoint = new OAuthEndpoint(file.toUri(), new NioDisk(), null, 1, 1);
        String message =
                String.valueOf(assertThrows(IOException.class, endpoint::get).getMessage());
        assertTrue(message.contains("exceeds the limit"), message);
        Files.writeString(file, "token");
        assertEquals("token", endpoint.get());
    }
}
