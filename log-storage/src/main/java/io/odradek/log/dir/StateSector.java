package io.odradek.log.dir;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.odradek.log.io.BlockedPathException;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A file of {@code name=number} lines and their CRC-32C, padded to one disk sector. A disk writes a sector entirely or
 * not at all, so overwriting the file replaces it atomically, and needs no free space. Stateless.
 */
public final class StateSector {
    private static final int BYTES = 512;

    private StateSector() {}

    public static ByteBuffer encode(Map<String, Long> entries) {
        var lines = new StringBuilder();
        entries.forEach(
                (name, value) -> lines.append(name).append('=').append(value).append('\n'));
        var crc = new CRC32C();
        crc.update(lines.toString().getBytes(US_ASCII));
        lines.append("#crc32c ").append(Long.toHexString(crc.getValue()));
        return US_ASCII.encode(lines + " ".repeat(Math.max(0, BYTES - 1 - lines.length())) + "\n");
    }

    /** Empty if the file is missing or corrupt. */
    public static Optional<Map<String, Long>> read(Disk disk, Path path) throws IOException {
        try {
            ByteBuffer bytes = WholeFile.read(disk, path, BYTES).orElse(ByteBuffer.allocate(0));
            Map<String, Long> entries = new LinkedHashMap<>();
            for (String line : US_ASCII.decode(bytes.duplicate()).toString().split("\n", -1)) {
                int equals = line.indexOf('=');
                if (equals > 0) {
                    entries.put(line.substring(0, equals), Long.parseLong(line.substring(equals + 1)));
                }
            }
            return encode(entries).equals(bytes) ? Optional.of(entries) : Optional.empty();
        } catch (BlockedPathException | NumberFormatException _) {
            return Optional.empty();
        }
    }
}
