package io.odradek.tools.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageCommandTest {

    private static final String CLUSTER = "5L6g3nShT-eMCtK--X86sw";
    private static final String DIRECTORY = "JEXY6aqzQY-32P5TStzaFg";

    @TempDir
    Path temp = Path.of("unset");

    private final Disk disk = new NioDisk();

    private static CommandResult storage(String... args) {
        return CommandResult.run(new StorageCommand(), args);
    }

    /** A combined node with a static quorum; {@code more} lines are added and override the defaults. */
    private Path config(String... more) throws IOException {
        String text = """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@localhost:9093
                listeners=PLAINTEXT://:9092,CONTROLLER://localhost:9093
                controller.listener.names=CONTROLLER
                log.dirs=%s
                """.formatted(temp.resolve("data"));
        return Files.writeString(temp.resolve("server.properties"), text + String.join("\n", more) + "\n");
    }

    private CommandResult format(Path config, String... more) {
        String[] args = new String[5 + more.length];
        System.arraycopy(new String[] {"format", "-t", CLUSTER, "-c", config.toString()}, 0, args, 0, 5);
        System.arraycopy(more, 0, args, 5, more.length);
        return storage(args);
    }

    @Test
    void randomUuidPrintsAUuid() {
        CommandResult result = storage("random-uuid");
        assertEquals(0, result.status());
        KafkaUuid.parse(result.out().strip());
    }

    @Test
    void formattingWritesMetaPropertiesAndSaysSo() throws IOException {
        CommandResult result = format(config());
        assertEquals(0, result.status(), result.err());
        Path data = temp.resolve("data");
        assertEquals("Formatting metadata directory %s with metadata.version 4.4-IV2.%n".formatted(data), result.out());
        MetaProperties meta = MetaProperties.read(disk, data).orElseThrow();
        assertEquals(CLUSTER, meta.clusterId());
        assertEquals(1, meta.nodeId());
        assertEquals(Optional.empty(), InitialVoters.read(disk, data));
    }

    @Test
    void everyDirectoryGetsAnIdOfItsOwn() throws IOException {
        Path one = temp.resolve("one");
        Path two = temp.resolve("two");
        Path metadata = temp.resolve("metadata");
        CommandResult result = format(config("log.dirs=" + one + "," + two, "metadata.log.dir=" + metadata));
        assertEquals("""
                Formatting data directory %s with metadata.version 4.4-IV2.
                Formatting data directory %s with metadata.version 4.4-IV2.
                Formatting metadata directory %s with metadata.version 4.4-IV2.
                """.formatted(one, two, metadata), result.out());
        MetaProperties first = MetaProperties.read(disk, one).orElseThrow();
        MetaProperties second = MetaProperties.read(disk, two).orElseThrow();
        MetaProperties third = MetaProperties.read(disk, metadata).orElseThrow();
        assertFalse(first.directoryId().equals(second.directoryId()));
        assertFalse(second.directoryId().equals(third.directoryId()));
    }

    @Test
    void apacheKafkaDataIsNeitherFormattedNorReportedAsUnformatted() throws IOException {
        Path data = temp.resolve("data");
        Path partition = Files.createDirectories(data.resolve("orders-0"));
        Files.writeString(partition.resolve("00000000000000000000.log"), "records");
        Path config = config("log.dirs=" + temp.resolve("new") + "," + data);
        for (CommandResult result : List.of(
                format(config), format(config, "--ignore-formatted"), storage("info", "-c", config.toString()))) {
            assertEquals(1, result.status());
            String output = result.out() + result.err();
            assertTrue(output.contains(data + " holds the data of Apache Kafka"), output);
            assertFalse(output.contains(data + " is not formatted"), output);
        }
        assertEquals(List.of(partition), disk.list(data));
        assertFalse(disk.exists(temp.resolve("new")));
    }

    @Test
    void formattingTwiceIsRefusedWithoutIgnoreFormatted() throws IOException {
        Path data = temp.resolve("data");
        format(config());
        MetaProperties before = MetaProperties.read(disk, data).orElseThrow();
        CommandResult again = format(config());
        assertEquals(1, again.status());
        assertEquals(
                "Log directory %s is already formatted. Use --ignore-formatted to ignore this directory and format the others."
                        .formatted(data),
                again.firstErrorLine());
        CommandResult ignoring = format(config(), "--ignore-formatted");
        assertEquals(0, ignoring.status());
        assertEquals(
                "All of the log directories are already formatted.",
                ignoring.out().strip());
        assertEquals(before, MetaProperties.read(disk, data).orElseThrow());
    }

    @Test
    void ignoringTheFormattedFormatsTheOthers() throws IOException {
        format(config());
        Path added = temp.resolve("added");
        CommandResult result = format(config("log.dirs=" + temp.resolve("data") + "," + added), "-g");
        assertEquals(
                "Formatting data directory %s with metadata.version 4.4-IV2.".formatted(added),
                result.out().strip());
    }

    @Test
    void newNodeFlagLeavesAPossiblyUnmountedDiskUnformatted() throws IOException {
        Path added = temp.resolve("added");
        String two = "log.dirs=" + temp.resolve("data") + "," + added;
        format(config(), "--new-node");
        CommandResult result = format(config(two), "--new-node");
        assertEquals(0, result.status());
        assertTrue(result.out().contains(added + " is not formatted"), result.out());
        assertFalse(disk.exists(added.resolve("meta.properties")));
    }

    @Test
    void aDirectoryOfAnotherClusterOrNodeIsNeverTouched() throws IOException {
        format(config());
        Path file = temp.resolve("data/meta.properties");
        CommandResult other = storage("format", "-g", "-t", "other", "-c", config().toString());
        assertEquals(1, other.status());
        assertEquals(
                "Invalid cluster.id in: %s. Expected other, but read %s".formatted(file, CLUSTER),
                other.firstErrorLine());
        CommandResult node = format(config("node.id=2"), "-g");
        assertEquals("Invalid node.id in: %s. Expected 2, but read 1".formatted(file), node.firstErrorLine());
    }

    @Test
    void aBrokenMetaPropertiesIsNamed() throws IOException {
        Path data = Files.createDirectory(temp.resolve("data"));
        Files.writeString(data.resolve("meta.properties"), "version=1\n");
        CommandResult result = format(config());
        assertEquals(1, result.status());
        assertTrue(result.firstErrorLine()
                .startsWith(data.resolve("meta.properties").toString()));
    }

    @Test
    void anUnusableDirectoryIsNamedWithTheReason() throws IOException {
        Files.writeString(temp.resolve("file"), "");
        CommandResult result = format(config("log.dirs=" + temp.resolve("file/below")));
        assertEquals(1, result.status());
        assertTrue(
                result.firstErrorLine()
                        .startsWith("Log directory %s cannot be used".formatted(temp.resolve("file/below"))),
                result.err());
        assertFalse(result.err().contains("\tat "));
    }

    @Test
    void aDirectoryWithoutPermissionNamesTheUser() throws IOException {
        Path locked = Files.createDirectory(temp.resolve("locked"));
        Files.setPosixFilePermissions(locked, PosixFilePermissions.fromString("r-xr-xr-x"));
        Assumptions.assumeFalse(Files.isWritable(locked), "root may write everywhere");
        CommandResult result = format(config("log.dirs=" + locked.resolve("below")));
        assertEquals(1, result.status());
        assertTrue(
                result.firstErrorLine()
                        .contains("user %s has no permission".formatted(System.getProperty("user.name"))),
                result.err());
    }

    @Test
    void standaloneMakesThisControllerTheFirstVoter() throws IOException {
        CommandResult result = format(config("controller.quorum.voters="), "--standalone");
        assertEquals(0, result.status(), result.err());
        Path data = temp.resolve("data");
        assertTrue(result.out().startsWith("Formatting dynamic metadata voter directory " + data));
        InitialVoters voters = InitialVoters.read(disk, data).orElseThrow();
        MetaProperties meta = MetaProperties.read(disk, data).orElseThrow();
        assertEquals(
                "[1@localhost:9093:%s]".formatted(KafkaUuid.print(meta.directoryId())),
                voters.voters().toString());
    }

    @Test
    void soleBootstrapControllerNeedsNoFlag() throws IOException {
        CommandResult result =
                format(config("controller.quorum.voters=", "controller.quorum.bootstrap.servers=localhost:9093"));
        assertEquals(0, result.status(), result.err());
        assertTrue(InitialVoters.read(disk, temp.resolve("data")).isPresent());
    }

    @Test
    void controllerOfADynamicQuorumNeedsABootstrapFlag() throws IOException {
        CommandResult result = format(
                config("controller.quorum.voters=", "controller.quorum.bootstrap.servers=localhost:9093,other:9093"));
        assertEquals(1, result.status());
        assertEquals(
                "Because controller.quorum.voters is not set on this controller, you must specify one of the following: --standalone, --initial-controllers, or --no-initial-controllers.",
                result.firstErrorLine());
    }

    @Test
    void initialControllersGiveTheNodeItsDirectoryId() throws IOException {
        String list = "1@localhost:9093:" + DIRECTORY + ",2@b:9093:MvDxzVmcRsaTz33bUuRU6A";
        CommandResult result = format(config("controller.quorum.voters="), "--initial-controllers", list);
        assertEquals(0, result.status(), result.err());
        Path data = temp.resolve("data");
        assertEquals(
                DIRECTORY,
                KafkaUuid.print(MetaProperties.read(disk, data).orElseThrow().directoryId()));
        assertEquals(Optional.of(InitialVoters.parse(list)), InitialVoters.read(disk, data));
    }

    /** With the example of RFC 7677. */
    @Test
    void initialUsersAreStoredWithoutTheirPasswords() throws IOException {
        CommandResult result = format(
                config(),
                "-S",
                "SCRAM-SHA-256=[name=user, password=pencil, salt=W22ZaJ0SNY7soEsUEjb6gQ==]",
                "--add-scram",
                "SCRAM-SHA-512=[name=\"anna, of the house\",password=\"a,b=c\",iterations=8192]");
        assertEquals(0, result.status(), result.err());
        List<InitialUsers.User> users =
                InitialUsers.read(disk, temp.resolve("data")).users();
        assertEquals(
                new InitialUsers.User(
                        "SCRAM-SHA-256",
                        4096,
                        "W22ZaJ0SNY7soEsUEjb6gQ==",
                        "WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=",
                        "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=",
                        "user"),
                users.getFirst());
        assertEquals("anna, of the house", users.getLast().name());
        assertEquals(8192, users.getLast().iterations());
        assertFalse(
                Files.readString(temp.resolve("data").resolve("initial-users")).contains("a,b=c"));
    }

    @Test
    void aNodeThatIsNotOfTheInitialControllersGetsTheListToo() throws IOException {
        String list = "2@b:9093:MvDxzVmcRsaTz33bUuRU6A";
        CommandResult result = format(config("controller.quorum.voters="), "-I", list);
        assertTrue(result.out().startsWith("Formatting dynamic metadata directory"), result.out());
        assertTrue(InitialVoters.read(disk, temp.resolve("data")).isPresent());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--standalone | You cannot specify controller.quorum.voters and format",
                "-I 1@a:1:JEXY6aqzQY-32P5TStzaFg | You cannot specify controller.quorum.voters",
                "-s -N | Error: --standalone, --no-initial-controllers are mutually exclusive",
                "-r 9.9 | Unknown metadata.version '9.9'. Supported metadata.version are: 3.3-IV3",
                "-f foo=7 | Unsupported feature: foo. Supported features are: eligible.leader",
                "-f group.version=7 | Feature level 7 is not supported for feature group.version",
                "-f group.version | Invalid feature format: group.version. Expected format",
                "-r 4.4 -f metadata.version=33 | Use --release-version instead of --feature",
                "-S SCRAM-SHA-1=[name=a,password=b] | --add-scram cannot be parsed: write SCRAM-SHA-256=",
                "-S SCRAM-SHA-256=[password=b] | You must supply 'name' to add-scram",
                "-S SCRAM-SHA-256=[name=a] | You must supply one of 'password' or 'saltedpassword'",
                "-S SCRAM-SHA-256=[name=a,saltedpassword=YQ==] | You must supply 'salt'",
                "-S SCRAM-SHA-256=[name=a,password=b,iterations=9] | The 'iterations' value must be",
                "-S SCRAM-SHA-256=[name=a,password] | --add-scram cannot be parsed at character 8",
                "-x | x is not a recognized option",
            })
    void invalidOptionsAreRejectedAndNothingIsWritten(String args, String expectedError) throws IOException {
        CommandResult result = format(config(), args.split(" ", -1));
        assertEquals(1, result.status());
        assertTrue(result.firstErrorLine().startsWith(expectedError), result.err());
        assertFalse(Files.exists(temp.resolve("data")));
    }

    @Test
    void onlyAControllerCanStandAlone() throws IOException {
        CommandResult result = format(
                config(
                        "process.roles=broker",
                        "controller.quorum.voters=",
                        "controller.quorum.bootstrap.servers=a:9093"),
                "-s");
        assertEquals("You can only use --standalone on a controller.", result.firstErrorLine());
    }

    @Test
    void aBrokerNeedsNoFlag() throws IOException {
        CommandResult result = format(config(
                "process.roles=broker", "controller.quorum.voters=", "controller.quorum.bootstrap.servers=a:9093"));
        assertEquals(0, result.status(), result.err());
    }

    @Test
    void missingArgumentsAndFilesAreNamed() throws IOException {
        assertEquals(
                "Missing required argument \"[cluster-id]\"",
                storage("format", "-c", config().toString()).firstErrorLine());
        assertEquals(
                "Missing required argument \"[config]\"",
                storage("format", "-t", "x").firstErrorLine());
        Path none = temp.resolve("none");
        assertEquals("The file " + none + " does not exist", format(none).firstErrorLine());
        assertTrue(storage().firstErrorLine().startsWith("Specify a subcommand"));
    }

    @Test
    void aClusterIdIsOneWord() throws IOException {
        CommandResult result = storage("format", "-t", "two words", "-c", config().toString());
        assertEquals(1, result.status());
        assertTrue(result.firstErrorLine().startsWith("The cluster id 'two words' is not usable"));
        assertEquals(
                0,
                storage("format", "-t", "any-word_1", "-c", config().toString()).status());
    }

    @Test
    void aNoteSaysThatFeatureLevelsChangeNothing() throws IOException {
        CommandResult result = format(config(), "-r", "3.9-IV0");
        assertEquals(0, result.status());
        assertTrue(result.out().strip().endsWith("with metadata.version 3.9-IV0."));
        assertTrue(result.err().startsWith("Note: the feature levels are valid"));
    }

    @Test
    void infoShowsDirectoriesMetadataAndProblems() throws IOException {
        Path data = temp.resolve("data");
        CommandResult before = storage("info", "-c", config().toString());
        assertEquals(1, before.status());
        assertEquals("Found problem:%n  %s does not exist%n%n".formatted(data), before.out());
        Files.createDirectory(data);
        assertTrue(storage("info", "-c", config().toString()).out().contains(data + " is not formatted."));
        format(config());
        String id =
                KafkaUuid.print(MetaProperties.read(disk, data).orElseThrow().directoryId());
        CommandResult after = storage("info", "-c", config().toString());
        assertEquals(0, after.status());
        assertEquals("""
                Found log directory:
                  %s

                Found metadata: {cluster.id=%s, directory.id=%s, node.id=1, version=1}

                """.formatted(data, CLUSTER, id), after.out());
    }

    @Test
    void infoComparesTheDirectoriesWithEachOtherAndTheConfig() throws IOException {
        Path other = temp.resolve("other");
        format(config());
        storage(
                "format",
                "-t",
                "x",
                "-c",
                config("log.dirs=" + other, "node.id=2").toString());
        CommandResult result = storage(
                "info",
                "-c",
                config("log.dirs=" + temp.resolve("data") + "," + other).toString());
        assertEquals(1, result.status());
        assertTrue(result.out().contains("Mismatched cluster IDs between storage directories."));
        assertTrue(result.out().contains("Mismatched node IDs between storage directories."));
        CommandResult wrongNode = storage("info", "-c", config("node.id=9").toString());
        assertTrue(wrongNode.out().contains("belong to node 1, but node.id"), wrongNode.out());
    }

    @Test
    void versionMappingAndFeatureDependenciesAreKafkas() {
        assertEquals("""
                metadata.version=33 (4.4-IV2)
                kraft.version=1
                transaction.version=2
                group.version=1
                eligible.leader.replicas.version=1
                share.version=2
                streams.version=1
                """, storage("version-mapping").out());
        assertEquals("""
                metadata.version=25 (4.0)
                kraft.version=1
                transaction.version=2
                group.version=1
                eligible.leader.replicas.version=0
                share.version=0
                streams.version=0
                """, storage("version-mapping", "-r", "4.0").out());
        assertEquals(
                "eligible.leader.replicas.version=1 requires:%n    metadata.version=23 (4.0-IV1)%n".formatted(),
                storage("feature-dependencies", "-f", "eligible.leader.replicas.version=1")
                        .out());
        assertEquals(
                "Unknown feature: x",
                storage("feature-dependencies", "-f", "x=1").firstErrorLine());
    }

    @Test
    void aNewClusterCanStartAtLevel0() throws IOException {
        assertEquals(
                "Feature level 2 is not supported for feature odradek.version (0 to 1 are)",
                format(config(), "-f", "odradek.version=2").firstErrorLine());
        assertEquals(0, format(config(), "-f", "odradek.version=0").status());
        assertEquals(
                Map.of("odradek.version", 0),
                InitialFeatures.read(disk, temp.resolve("data")).levels());
    }

    @Test
    void featureLevelsBelowTheNewestAreStoredForTheControllers() throws IOException {
        assertEquals(
                0,
                format(config(), "-r", "4.1", "-f", "group.version=0", "-f", "streams.version=1")
                        .status());
        assertEquals(
                Map.of("group.version", 0, "share.version", 0),
                InitialFeatures.read(disk, temp.resolve("data")).levels());
    }
}
