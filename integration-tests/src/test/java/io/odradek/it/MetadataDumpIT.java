package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.kraft.KraftBeginTransaction;
import io.odradek.wire.kraft.KraftBrokerRegistrationChange;
import io.odradek.wire.kraft.KraftClientQuota;
import io.odradek.wire.kraft.KraftConfig;
import io.odradek.wire.kraft.KraftNoOp;
import io.odradek.wire.kraft.KraftPartition;
import io.odradek.wire.kraft.KraftPartitionChange;
import io.odradek.wire.kraft.KraftRegisterBroker;
import io.odradek.wire.kraft.KraftTopic;
import io.odradek.wire.kraft.KraftUserScramCredential;
import io.odradek.wire.kraft.KraftZkMigrationState;
import io.odradek.wire.message.KRaftVersionRecord;
import io.odradek.wire.message.LeaderChangeMessage;
import io.odradek.wire.message.SnapshotFooterRecord;
import io.odradek.wire.message.SnapshotHeaderRecord;
import io.odradek.wire.message.VotersRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code kafka-dump-log.sh --cluster-metadata-decoder} on the files of earlier releases, on damaged copies of them,
 * and against Apache Kafka's command on files in its format. {@link BootstrapControllerIT} dumps a running controller.
 */
@SideBySide
final class MetadataDumpIT {
    private static final String DECODER = "--cluster-metadata-decoder";
    private static final String SEGMENT = "00000000000000000001.raftlog";
    private static final int SEGMENT_HEADER_BYTES = 24;
    private static final UUID ID = new UUID(7, 8);

    private final Path directory;
    private final ByteArrayOutputStream kraftLog = new ByteArrayOutputStream();
    private long kraftOffset;

    MetadataDumpIT(@TempDir Path directory) {
        this.directory = directory;
    }

    private Path metadataLogOf(String release) throws IOException {
        Path target = Files.createDirectories(directory.resolve(release));
        String log = "node-1/data/__cluster_metadata-0";
        Command.of("tar", "-xf", "released/" + release + "/data.tar.xz", "-C", target.toString(), log)
                .run()
                .ok();
        return target.resolve(log);
    }

    private static Command.Result dump(Path file, String... more) {
        List<String> args = new ArrayList<>(List.of(DECODER, "--files", file.toString()));
        args.addAll(List.of(more));
        return Command.tool(Distribution.underTest(), "kafka-dump-log.sh", args.toArray(String[]::new))
                .run();
    }

    /** The positions of the printed entries. */
    private static List<Integer> positions(String output) {
        return Pattern.compile("(?m)^baseOffset: .*? position: (\\d+) ")
                .matcher(output)
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .toList();
    }

    @Test
    void theLogsAndSnapshotsOfEarlierReleasesAreShownAndLeftUnchanged() throws IOException {
        for (String release : List.of("492c327", "47ddcc4")) {
            Path log = metadataLogOf(release);
            byte[] before = Files.readAllBytes(log.resolve(SEGMENT));
            String output = dump(log).ok();
            int segment = output.indexOf("Log starting offset: 1\n");
            for (String part : List.of(output.substring(0, segment), output.substring(segment))) {
                for (String type : List.of("CLUSTER", "REGISTER_BROKER", "TOPIC", "PARTITION", "CONFIG")) {
                    assertTrue(part.contains("{\"type\":\"" + type + "_RECORD\""), release + " lacks " + type);
                }
            }
            assertTrue(output.contains("Snapshot end offset: ") && output.contains(" LeaderChange: "), output);
            assertFalse(output.contains("unknownFields"), output);
            assertArrayEquals(before, Files.readAllBytes(log.resolve(SEGMENT)));

            String bare = dump(log, "--skip-record-metadata").ok();
            assertFalse(bare.contains("| offset: ") || bare.contains("LeaderChange"), bare);
            assertTrue(bare.contains("\n| payload: {\"type\":\"TOPIC_RECORD\""), bare);
        }
    }

    @Test
    void aCorruptByteCostsOnlyItsEntryAndATornWriteOnlyTheLast() throws IOException {
        Path segment = metadataLogOf("47ddcc4").resolve(SEGMENT);
        List<Integer> positions = positions(dump(segment).ok());
        List<Integer> kept = positions.subList(0, 6);
        assertEquals(
                kept,
                positions(dump(segment, "--max-bytes", "" + (positions.get(7) - 1))
                        .ok()));
        byte[] whole = Arrays.copyOf(Files.readAllBytes(segment), positions.get(6));

        // Every byte of the headers, and a sample of the rest.
        for (int at = 0; at < whole.length; at += at < kept.get(1) + 40 ? 1 : 29) {
            int damaged = at;
            List<Integer> others = new ArrayList<>(kept);
            if (at >= SEGMENT_HEADER_BYTES) {
                others.remove(
                        /* element */ kept.stream()
                                .filter(start -> start <= damaged)
                                .toList()
                                .getLast());
            }
            byte[] bytes = whole.clone();
            bytes[at] ^= 0x40;
            Files.write(segment, bytes);
            Command.Result flipped = dump(segment);
            assertEquals(List.of(1, others), List.of(flipped.status(), positions(flipped.out())), "byte " + at);
            assertEquals(1, flipped.err().lines().count(), flipped::err);
        }

        Files.write(segment, Arrays.copyOf(whole, whole.length - 3));
        Command.Result torn = dump(segment);
        assertEquals(List.of(1, kept.subList(0, 5)), List.of(torn.status(), positions(torn.out())));
        assertTrue(torn.out().contains(" invalid bytes at the end of " + SEGMENT), torn::out);
        assertTrue(
                torn.err().contains("position " + kept.getLast()) && torn.err().contains("torn write"), torn::err);

        Files.write(segment, new byte[0]);
        assertTrue(dump(segment).err().contains("0 of the 24 bytes of its header"));
    }

    @Test
    void aDamagedSnapshotIsReportedAndTheOtherFilesAreStillShown() throws IOException {
        Path log = metadataLogOf("47ddcc4");
        List<Path> snapshots;
        try (Stream<Path> files = Files.list(log)) {
            snapshots =
                    files.filter(file -> file.toString().contains("/snapshot-")).toList();
        }
        assertEquals(4, snapshots.size());
        for (Path snapshot : snapshots) {
            byte[] whole = Files.readAllBytes(snapshot);
            for (int at : List.of(0, 9, 22, whole.length / 2, whole.length - 1)) {
                byte[] flipped = whole.clone();
                flipped[at] ^= 1;
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                    Files.write(snapshot, damaged);
                    Command.Result result = dump(snapshot);
                    assertEquals(
                            List.of(1, "Dumping " + snapshot),
                            List.of(result.status(), result.out().strip()));
                    assertTrue(result.err().contains("corrupt"), result::err);
                }
            }
        }
        Command.Result all = dump(log);
        assertEquals(1, all.status());
        assertTrue(all.out().contains("TOPIC_RECORD"), all::out);
        assertTrue(dump(log.resolve("00000000000000000000.log")).err().contains("end in .raftlog"));
    }

    private void append(BatchBuilder batch, @Nullable ByteBuffer key, ByteBuffer value) {
        ByteBuffer bytes = batch.baseOffset(kraftOffset++)
                .leaderEpoch(1)
                .add(5, key, value.flip())
                .build();
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        kraftLog.writeBytes(copy);
    }

    private void record(int type, int version, Message message) {
        ByteBuffer value =
                ByteBuffer.allocate(500).put((byte) 1).put((byte) type).put((byte) version);
        message.write(new WireWriter(value), (short) version);
        append(new BatchBuilder(), null, value);
    }

    private void control(int type, Message message) {
        ByteBuffer value = ByteBuffer.allocate(500);
        message.write(new WireWriter(value), (short) 0);
        append(new BatchBuilder().control(), ByteBuffer.allocate(4).putInt(type).flip(), value);
    }

    private void writeKraftRecords() {
        short v0 = 0;
        var voter = new LeaderChangeMessage.Voter(1, new UUID(0, 0));
        control(3, new SnapshotHeaderRecord(v0, 9));
        control(2, new LeaderChangeMessage(v0, 1, List.of(voter), List.of(voter)));
        control(5, new KRaftVersionRecord(v0, (short) 1));
        control(
                6,
                new VotersRecord(
                        v0,
                        List.of(new VotersRecord.Voter(
                                1,
                                ID,
                                List.of(new VotersRecord.Endpoint("C", "h", 9)),
                                new VotersRecord.KRaftVersionFeature(v0, (short) 1)))));
        record(KraftBeginTransaction.TYPE, 0, new KraftBeginTransaction(null));
        record(KraftTopic.TYPE, 0, new KraftTopic("wool", ID));
        for (int version = 0; version <= KraftRegisterBroker.MAX_VERSION; version++) {
            record(
                    KraftRegisterBroker.TYPE,
                    version,
                    KraftRegisterBroker.builder()
                            .brokerId(1)
                            .rack(null)
                            .logDirs(version < 3 ? List.of() : List.of(ID))
                            .build());
        }
        for (int version = 0; version <= KraftPartition.MAX_VERSION; version++) {
            record(
                    KraftPartition.TYPE,
                    version,
                    KraftPartition.builder()
                            .topicId(ID)
                            .replicas(List.of(1))
                            .isr(List.of(1))
                            .build());
            record(
                    KraftPartitionChange.TYPE,
                    version,
                    KraftPartitionChange.builder().topicId(ID).isr(List.of(2)).build());
        }
        record(
                KraftBrokerRegistrationChange.TYPE,
                3,
                KraftBrokerRegistrationChange.builder().fenced((byte) -1).build());
        record(KraftConfig.TYPE, 0, new KraftConfig((byte) 2, "wool", "retention.ms", null));
        record(KraftConfig.TYPE, 0, new KraftConfig((byte) 4, "", "num.io.threads", "3"));
        record(KraftConfig.TYPE, 0, new KraftConfig((byte) 4, "1", "listener.name.a.ssl.key.password", "hunter2"));
        ByteBuffer secret = ByteBuffer.wrap("abc".getBytes(StandardCharsets.UTF_8));
        record(
                KraftUserScramCredential.TYPE,
                0,
                new KraftUserScramCredential("u", (byte) 1, secret, secret, secret, 4096));
        record(
                KraftClientQuota.TYPE,
                0,
                new KraftClientQuota(List.of(new KraftClientQuota.EntityData("user", null)), "k", 1.5, false));
        record(KraftZkMigrationState.TYPE, 0, new KraftZkMigrationState((byte) 0));
        record(KraftNoOp.TYPE, 0, new KraftNoOp());
        control(4, new SnapshotFooterRecord(v0));
    }

    @Test
    void apacheKafkasFilesAreShownAsItsCommandDoesExceptForSecrets() throws IOException {
        writeKraftRecords();
        Path log = Files.createDirectories(directory.resolve("__cluster_metadata-0"));
        List<String> files = new ArrayList<>();
        for (String name : List.of(
                "00000000000000000040-0000000003.checkpoint", "bootstrap.checkpoint", "00000000000000000000.log")) {
            files.add(Files.write(log.resolve(name), kraftLog.toByteArray()).toString());
        }
        for (String option : List.of("--deep-iteration", "--skip-record-metadata")) {
            String apache = Command.apacheTool("DumpLogSegments", DECODER, option, "--files", String.join(",", files))
                    .run()
                    .ok();
            assertTrue(apache.contains("hunter2") && apache.contains("\"YWJj\""), apache);
            List<String> expected =
                    apache.replaceAll("hunter2|YWJj", "[hidden]").lines().toList();
            List<String> ours = dump(log, option).ok().lines().toList();
            assertEquals(
                    List.of(),
                    expected.stream()
                            .filter(line -> !ours.contains(line))
                            .distinct()
                            .toList(),
                    option);
            assertEquals(expected, ours, option);
        }
    }
}
