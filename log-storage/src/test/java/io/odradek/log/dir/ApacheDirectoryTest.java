package io.odradek.log.dir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApacheDirectoryTest {
    private static final UUID ID = KafkaUuid.parse("JEXY6aqzQY-32P5TStzaFg");
    private static final String FORMATTED = """
            #
            #Sat Nov 21 09:05:48 UTC 2026
            cluster.id=5L6g3nShT-eMCtK--X86sw
            directory.id=JEXY6aqzQY-32P5TStzaFg
            node.id=7
            version=1
            """;

    @TempDir
    Path directory = Path.of("unset");

    private final Disk disk = new NioDisk();

    private void put(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, text);
    }

    /** Creates an empty partition as Apache Kafka 2.8 and later write it. */
    private void apachePartition(String name) throws IOException {
        put(name + "/00000000000000000000.log", "");
        put(name + "/leader-epoch-checkpoint", "0\n0\n");
        put(name + "/partition.metadata", "version: 0\ntopic_id: " + KafkaUuid.print(ID));
    }

    private void assertRejected(String owner) throws IOException {
        String refusal = ApacheDirectory.refusal(disk, directory).orElse("the directory was accepted");
        assertTrue(refusal.contains("The directory " + directory + " holds the data of"), refusal);
        assertTrue(refusal.contains(owner), refusal);
        assertTrue(refusal.contains("nothing in it was touched"), refusal);
        assertTrue(refusal.contains("connect-mirror-maker.sh"), refusal);
    }

    private void assertAccepted() throws IOException {
        assertEquals(Optional.empty(), ApacheDirectory.refusal(disk, directory));
    }

    @Test
    void apacheKafkasMetadataLogIsDetected() throws IOException {
        put("meta.properties", FORMATTED);
        put("__cluster_metadata-0/00000000000000000000-0000000000.checkpoint", "x");
        assertAccepted();
        apachePartition("__cluster_metadata-0");
        assertRejected("Apache Kafka");
    }

    @Test
    void aDirectoryWithOnlyPartitionsIsDetectedEvenWithoutMetaProperties() throws IOException {
        apachePartition("orders-3");
        assertRejected("Apache Kafka");
        put("meta.properties", FORMATTED);
        assertRejected("Apache Kafka");
    }

    @Test
    void aZooKeeperEraBrokerIsDetectedByItsVersion() throws IOException {
        put("meta.properties", "#\n#Sat Nov 21 09:05:48 UTC 2020\nbroker.id=0\nversion=0\n");
        assertRejected("ZooKeeper era");
    }

    @Test
    void recordsWithoutAnyMetadataAreFromTheZooKeeperEra() throws IOException {
        put("orders-0/00000000000000000000.log", "");
        assertAccepted();
        put("orders-0/00000000000000000000.log", "records");
        assertRejected("Apache Kafka");
    }

    @Test
    void oneOdradekPartitionOverridesApacheKafkasLeftovers() throws IOException {
        put("meta.properties", FORMATTED);
        apachePartition("__cluster_metadata-0");
        apachePartition("orders-0");
        put("payments-0/partition.metadata", "version: 0\ntopic_id: " + KafkaUuid.print(ID) + "\n");
        assertAccepted();
        Files.delete(directory.resolve("payments-0/partition.metadata"));
        assertRejected("Apache Kafka");
        put("__cluster_metadata-0/00000000000000000001.raftlog", "");
        assertAccepted();
    }

    /** Even if the crash interrupted the creation of its first partition. */
    @Test
    void anOdradekDirectoryIsAcceptedAfterACrashAtAnyOperation() throws IOException {
        for (long crashAt = 1; ; crashAt++) {
            SimDisk sim = new SimDisk(new Random(crashAt));
            Path data = Path.of("/data");
            sim.createDirectories(data);
            sim.syncDirectory(Path.of("/"));
            sim.crashAtOperation(sim.operations() + crashAt);
            boolean finished = false;
            try {
                writePartition(sim, data.resolve("orders-0"));
                finished = true;
            } catch (SimulatedCrash | LogException e) {
                // Expected.
            }
            sim.crash();
            assertEquals(Optional.empty(), ApacheDirectory.refusal(sim, data), "at " + crashAt);
            if (finished) {
                assertTrue(crashAt > 10, "the crash interrupted several operations");
                return;
            }
        }
    }

    private static void writePartition(Disk disk, Path directory) throws IOException {
        PartitionLog log = PartitionLog.create(disk, directory, ID, LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        log.appendAsLeader(
                new BatchBuilder().add(1, null, ByteBuffer.wrap(new byte[9])).build(), 0, 1);
        FlushTask task = log.beginCheckpoint();
        task.run();
        log.completeFlush(task);
        log.close(true);
    }
}
