package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.store.LogDirAssignments.Location;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.io.NioDisk;
import io.odradek.log.partition.CheckpointFile.Partition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogDirAssignmentsTest {
    private static final UUID UNASSIGNED = PartitionImage.UNASSIGNED;
    private static final UUID OTHER = new UUID(9, 9);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path root;

    private LogDirectory directory(int number, String... partitions) throws IOException {
        Path path = Files.createDirectories(root.resolve("d" + number));
        for (String partition : partitions) {
            Files.createDirectory(path.resolve(partition));
        }
        return LogDirectory.scan(new NioDisk(), path, new UUID(1, number));
    }

    private static Partition at(int partition) {
        return new Partition("t", partition);
    }

    @Test
    void newReplicasGoToTheDirectoryWithTheFewest() throws Exception {
        LogDirectory full = directory(1, "t-0", "t-1");
        LogDirectory empty = directory(2);
        LogDirAssignments assignments = new LogDirAssignments(List.of(full, empty), false);
        Set<Path> used = new TreeSet<>();
        for (int p = 2; p < 4; p++) {
            used.add(((Location.Online) assignments.find(at(p), UNASSIGNED, true))
                    .directory()
                    .path());
        }
        assertEquals(Set.of(empty.path()), used);
        empty.takeOffline();
        assertEquals(new Location.Online(full), assignments.find(at(4), UNASSIGNED, true));
        assertEquals(new Location.Offline(empty.id()), assignments.find(at(3), UNASSIGNED, false));
    }

    @Test
    void metadataDeterminesTheDirectoryOfAMissingReplica() throws Exception {
        LogDirectory one = directory(1);
        LogDirectory two = directory(2);
        LogDirAssignments assignments = new LogDirAssignments(List.of(one, two), false);
        assertEquals(new Location.Online(two), assignments.find(at(0), two.id(), false));
        one.takeOffline();
        assertEquals(new Location.Offline(one.id()), assignments.find(at(1), one.id(), false));
    }

    @Test
    void replicaThatMayBeInAnUnreadableDirectoryIsNotRecreated() throws Exception {
        LogDirectory one = directory(1, "t-0");
        LogDirAssignments assignments = new LogDirAssignments(List.of(one), true);
        assertEquals(new Location.Online(one), assignments.find(at(0), OTHER, false));
        assertEquals(new Location.Offline(OTHER), assignments.find(at(1), OTHER, false));
        assertEquals(new Location.Offline(PartitionImage.LOST), assignments.find(at(2), UNASSIGNED, false));
        assertEquals(new Location.Online(one), assignments.find(at(2), UNASSIGNED, true));
    }

    @Test
    void replicaOfARemovedDirectoryIsRecreated() throws Exception {
        LogDirectory one = directory(1);
        LogDirAssignments assignments = new LogDirAssignments(List.of(one), false);
        assertEquals(new Location.Online(one), assignments.find(at(0), OTHER, false));
    }

    @Test
    void metadataChoosesBetweenDuplicateCopies() throws Exception {
        LogDirectory one = directory(1, "t-0", "t-1", "t-2");
        LogDirectory two = directory(2, "t-0", "t-1", "t-2");
        LogDirAssignments assignments = new LogDirAssignments(List.of(one, two), false);
        assignments.resolveDuplicates(
                (at, directory) -> !at.equals(at(2)) || directory == two,
                at -> at.equals(at(0)) ? two.id() : UNASSIGNED);
        assertEquals(two, assignments.of(at(0)));
        assertEquals(one, assignments.of(at(1)));
        assertEquals(two, assignments.of(at(2)));
    }

    @Test
    void aReplicaWhosePreferenceWasEvictedIsPlacedAsUsual() throws Exception {
        LogDirectory wanted = directory(1, "u-0", "u-1");
        LogDirectory emptiest = directory(2);
        LogDirAssignments assignments = new LogDirAssignments(List.of(wanted, emptiest), false);
        for (int p = 0; p < 100_000; p++) {
            assignments.prefer(at(p), wanted);
        }
        assertEquals(new Location.Online(emptiest), assignments.find(at(89_999), UNASSIGNED, true));
        assertEquals(new Location.Online(wanted), assignments.find(at(90_000), UNASSIGNED, true));
        assignments.prefer(at(0), wanted);
        assertEquals(new Location.Online(wanted), assignments.find(at(0), UNASSIGNED, true));
    }
}
