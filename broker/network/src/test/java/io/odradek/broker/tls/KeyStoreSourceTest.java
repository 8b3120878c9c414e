package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyStoreSourceTest {

    @Test
    void anOversizedFileIsRefusedWithItsSettingAndTheLimit(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("store"), new byte[(10 << 20) + 1]);
        var source = new KeyStoreSource("ssl.keystore.location", "JKS", file.toString(), "", "");
        String message = String.valueOf(assertThrows(TlsException.class, () -> source.read(new NioDisk()))
                .getMessage());
        assertTrue(message.startsWith("ssl.keystore.location") && message.contains("exceeds the limit"), message);
    }
}
