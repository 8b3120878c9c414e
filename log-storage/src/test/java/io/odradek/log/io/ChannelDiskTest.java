package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChannelDiskTest {
    @Test
    void onMacOsAJournalWriteIsForced(@TempDir Path directory) throws IOException {
        Path journal = Files.createFile(directory.resolve("journal"));
        Path events = directory.resolve("events.jfr");
        try (var recording = new Recording();
                DiskFile file = new ChannelDisk("Mac OS X", PosixFiles.Access.OWNER).open(journal, Disk.Mode.BLOCKS)) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            file.write(ByteBuffer.allocate(Disk.BLOCK_BYTES), 0);
            file.sync();
            recording.dump(events);
        }
        long forces = RecordingFile.readAllEvents(events).stream()
                .filter(event -> journal.toString().equals(event.getString("path")))
                .count();
        assertEquals(1, forces);
    }
}
