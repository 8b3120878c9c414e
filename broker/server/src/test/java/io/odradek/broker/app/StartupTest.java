package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.app.startup.NodeDirectories;
import io.odradek.broker.app.startup.StartupDiskProbe;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.config.HostPort;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each startup failure is reported in one message that names the remedy. */
final class StartupTest {
    private static final Path CONFIG = Path.of("config/server.properties");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private Map<String, String> properties = Map.of();

    @BeforeEach
    void properties() {
        properties = TestNode.properties(directory, 9093);
    }

    private NodeDirectories open() throws StartupException {
        return NodeDirectories.open(new NioDisk(), NodeTopology.of(BrokerConfig.of(properties)), CONFIG);
    }

    private void assertStartupFails(String... parts) {
        String message =
                String.valueOf(assertThrows(StartupException.class, this::open).getMessage());
        for (String part : parts) {
            assertTrue(message.contains(part), message);
        }
    }

    @Test
    void anUnformattedDirectoryNamesTheExactCommand() {
        assertStartupFails(directory.toString(), "bin/kafka-storage.sh format -t", "-c config/server.properties");
    }

    @Test
    void formatCommandReusesTheClusterIdOfAFormattedDirectory() throws Exception {
        Path blank = directory.resolve("blank");
        Path old = directory.resolve("old");
        properties.put("log.dirs", blank + "," + old);
        TestNode.format(old, TestNode.CLUSTER_ID, 1);
        assertStartupFails(blank.toString(), "format --ignore-formatted -t " + TestNode.CLUSTER_ID);
    }

    @Test
    void directoryOfAnotherNodeIsRejected() throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 2);
        assertStartupFails("belongs to node 2", "node.id is 1");
    }

    @Test
    void directoriesOfTwoClustersAreRejected() throws Exception {
        Path second = directory.resolve("second");
        properties.put("log.dirs", directory + "," + second);
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        TestNode.format(second, "AAAAAAAAAAAAAAAAAAAAAQ", 1);
        assertStartupFails("belongs to cluster AAAAAAAAAAAAAAAAAAAAAQ");
    }

    @Test
    void aHungDirectoryIsOffline() throws Exception {
        Path healthy = directory.resolve("healthy");
        Path hung = directory.resolve("hung");
        properties.put("log.dirs", healthy + "," + hung);
        TestNode.format(healthy, TestNode.CLUSTER_ID, 1);
        TestNode.format(hung, TestNode.CLUSTER_ID, 1);
        Files.createFile(hung.resolve(".disk-probe"));
        var thawed = new CompletableFuture<Void>();
        Disk frozen = new InterceptedDisk(new NioDisk()) {
            @Override
            protected void before(Call call, Path path) {
                if (call == Call.WRITE && path.startsWith(hung)) {
                    thawed.join();
                }
            }
        };
        Disk disk = StartupDiskProbe.failUnresponsive(frozen, List.of(healthy, hung), Duration.ofSeconds(3));

        try (var opened = NodeDirectories.open(disk, NodeTopology.of(BrokerConfig.of(properties)), CONFIG)) {
            assertEquals(Set.of(healthy), opened.ids().keySet());
        } finally {
            thawed.complete(null);
        }
    }

    /** Applies to any of the node's directories, and before anything is written to any of them. */
    @Test
    void apacheKafkaDataDirectoryIsRejectedAndNotModified() throws Exception {
        Path own = directory.resolve("own");
        Path apaches = directory.resolve("apaches");
        properties.put("log.dirs", own + "," + apaches);
        TestNode.format(own, TestNode.CLUSTER_ID, 1);
        TestNode.format(apaches, TestNode.CLUSTER_ID, 1);
        Path partition = Files.createDirectories(apaches.resolve("orders-0"));
        Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n0\n");
        Files.writeString(partition.resolve("partition.metadata"), "version: 0\ntopic_id: g30A0qR4RB6XrbV5rJKiWQ");
        List<Path> before = everythingIn(directory);
        assertStartupFails(apaches + " holds the data of Apache Kafka", "new, empty directory");
        assertEquals(before, everythingIn(directory));
    }

    private static List<Path> everythingIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.sorted().toList();
        }
    }

    @Test
    void missingDirectoryIsSkipped() throws Exception {
        Path second = directory.resolve("second");
        properties.put("log.dirs", second + "," + directory);
        properties.put("metadata.log.dir", directory.toString());
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        try (NodeDirectories found = open()) {
            assertEquals(Set.of(directory), found.ids().keySet());
        }
        properties.put("metadata.log.dir", second.toString());
        assertStartupFails(second.toString(), "is not formatted");
    }

    @Test
    void onlyTheNodesOwnDirectoriesAreClosedToOthers() throws Exception {
        Path own = directory.resolve("own");
        Path foreign = Files.createDirectory(directory.resolve("foreign"));
        properties.put("log.dirs", own + "," + foreign);
        TestNode.format(own, TestNode.CLUSTER_ID, 1);
        for (Path path : List.of(own, foreign)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        try (NodeDirectories found = open()) {
            found.restrictAccess(new NioDisk(), NodeTopology.of(BrokerConfig.of(properties)));
        }
        assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(own)));
        assertEquals("rwxr-xr-x", PosixFilePermissions.toString(Files.getPosixFilePermissions(foreign)));
    }

    @Test
    void lockedDirectoryIsRejectedUntilItIsUnlocked() throws Exception {
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        try (NodeDirectories first = open()) {
            assertEquals(TestNode.CLUSTER_ID, first.clusterId());
            assertStartupFails("is another node running on it?");
        }
        open().close();
    }

    private QuorumBootstrap quorum() throws StartupException {
        return QuorumBootstrap.of(new NioDisk(), NodeTopology.of(BrokerConfig.of(properties)));
    }

    @Test
    void configuredVotersFormAStaticQuorum() throws Exception {
        assertFalse(quorum().dynamic());
        assertEquals(1, quorum().voters().getFirst().id());
    }

    @Test
    void aControllerFormattedToJoinOthersKnowsNoVoters() throws Exception {
        properties.remove("controller.quorum.voters");
        properties.put("controller.quorum.bootstrap.servers", "elsewhere:9093");
        assertTrue(quorum().dynamic());
        assertEquals(List.of(), quorum().voters());
        // Its own listener address, then the bootstrap servers.
        assertEquals(List.of(new HostPort("127.0.0.1", 9093), new HostPort("elsewhere", 9093)), quorum().addresses());
    }

    @Test
    void initialVotersFormADynamicQuorumRegardlessOfTheConfiguration() throws Exception {
        Files.createDirectories(directory);
        InitialVoters.parse("1@localhost:9093:lm_Mqj_ZThCZvzRCnLtdUg").write(new NioDisk(), directory);
        assertTrue(quorum().dynamic());
        assertEquals("localhost", quorum().voters().getFirst().host());
    }
}
