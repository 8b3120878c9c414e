package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.ReplicaFolder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class SetAsideCopiesTest {
    private static final UUID PURGED = new UUID(1, 1);
    private static final UUID NAMESAKE = new UUID(2, 2);
    private static final Path ROOT = Path.of("/data");
    private static final Path LOG = ROOT.resolve("t-0");
    private static final String SEGMENT = "00000000000000000000.log";

    private final SimDisk disk = new SimDisk(new SplittableRandom(1));

    private Path withSegment(Path directory) throws IOException {
        disk.createDirectories(directory);
        disk.open(directory.resolve(SEGMENT), Disk.Mode.CREATE).close();
        return directory;
    }

    /** A part of a log in quarantine, a whole one, and a stray. */
    private List<Path> setAside(UUID topicId) throws IOException {
        PartitionMetadata.write(disk, withSegment(LOG), topicId);
        Path part = withSegment(Quarantine.createFor(disk, LOG, 1));
        Path whole = Quarantine.unusedPath(disk, LOG, 1);
        disk.rename(LOG, whole);
        Path stray = withSegment(ReplicaFolder.aside(LOG, KafkaUuid.print(topicId), ReplicaFolder.STRAY, 1));
        PartitionMetadata.write(disk, stray, topicId);
        return List.of(part, whole, stray);
    }

    @Test
    void onlyTheCopiesThatNameAPurgedTopicAreErased() throws IOException {
        setAside(PURGED);
        Set<Path> kept = new HashSet<>(setAside(NAMESAKE));
        kept.add(withSegment(Quarantine.createFor(disk, LOG, 1)));

        SetAsideCopies.erase(disk, ROOT, Set.of(PURGED));

        assertEquals(kept, disk.files().stream().map(Path::getParent).collect(Collectors.toSet()));
    }
}
