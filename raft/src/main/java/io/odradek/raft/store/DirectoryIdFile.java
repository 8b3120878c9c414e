package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code directory-id}, which identifies a voter's directory in a static quorum. The id is generated here
 * rather than taken from {@code meta.properties}, so that it disappears together with the log and the vote, however
 * they are deleted.
 */
final class DirectoryIdFile {

    static final String NAME = "directory-id";
    private static final Pattern FORMAT = Pattern.compile("(version=1\ndirectoryId=([0-9a-f-]{36})\n)crc32c=(\\d+)\n");
    private static final int BYTES_MAX = 200;

    private DirectoryIdFile() {}

    /** Reads the id in {@code directory}; if there is none, persists one from {@code newId}. */
    static UUID readOrWrite(Disk disk, Path directory, Supplier<UUID> newId) throws IOException {
        Path path = directory.resolve(NAME);
        if (!disk.exists(path)) {
            UUID id = newId.get();
            String text = "version=1\ndirectoryId=%s\n".formatted(id);
            text += "crc32c=" + StoreFiles.crc(text.getBytes(StandardCharsets.US_ASCII)) + "\n";
            StoreFiles.replace(disk, path, text.getBytes(StandardCharsets.US_ASCII));
            return id;
        }
        byte[] bytes = StoreFiles.readSmall(disk, path, BYTES_MAX);
        Matcher text = FORMAT.matcher(new String(bytes, StandardCharsets.US_ASCII));
        try {
            if (text.matches()
                    && StoreFiles.crc(text.group(1).getBytes(StandardCharsets.US_ASCII))
                            == Long.parseLong(text.group(3))) {
                return UUID.fromString(text.group(2));
            }
        } catch (IllegalArgumentException e) {
            // An invalid number or id; reported below.
        }
        throw new CorruptStoreException(path, 0, "it has no valid directory id");
    }
}
