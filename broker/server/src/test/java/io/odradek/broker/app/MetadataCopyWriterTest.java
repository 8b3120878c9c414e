package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.NioDisk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataCopy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetadataCopyWriterTest {
    private static final UUID INCARNATION = new UUID(1, 1);

    private final ManualLoop loop = new ManualLoop();
    private final Path file;
    private final Path preferred;
    private final LogDirThreads io;
    private final MetadataCopyWriter writer;
    private ClusterImage image = ClusterImage.EMPTY;

    MetadataCopyWriterTest(@TempDir Path directory) {
        this.file = directory.resolve(RecoveryFiles.METADATA_COPY);
        this.preferred = directory.resolve("failed");
        List<Path> directories = List.of(preferred, directory);
        this.io = new LogDirThreads(loop, Runnable::run, directories, path -> task -> runUnlessHung(path, task));
        this.writer = new MetadataCopyWriter(new NioDisk(), directories, 1, INCARNATION, loop, io);
    }

    private void publish(List<MetadataRecord> records) {
        ClusterImage before = image;
        image = before.apply(before.offset() + 1, 1, records);
        writer.onMetadata(image, ImageDelta.between(before, image));
    }

    private void runUnlessHung(Path directory, Runnable task) {
        if (!io.isHung(directory)) {
            task.run();
        }
    }

    private void register(UUID incarnation) {
        publish(List.of(ImageRecords.broker(
                new BrokerImage(1, image.offset() + 1, incarnation, List.of(), "", true, false, List.of()))));
    }

    private MetadataCopy copy() throws IOException {
        return MetadataCopy.parseFrom(TransferFiles.read(new NioDisk(), file).orElseThrow());
    }

    @Test
    void metadataThatLacksThisIncarnationIsNotCopied() {
        register(new UUID(2, 2));
        assertTrue(writer.close().isDone());
        assertFalse(Files.exists(file));
    }

    @Test
    void changesShareOneWriteAndAConfigAdvancesIt() throws IOException {
        register(INCARNATION);
        register(INCARNATION);
        assertEquals(List.of(1000L), loop.delaysMs());
        publish(IntStream.range(0, 3000)
                .mapToObj(index -> ImageRecords.config(ConfigResource.topic("t" + index), "retention.ms", "1"))
                .toList());
        assertEquals(List.of(100L), loop.delaysMs());
        loop.timers.removeFirst().task.run();
        assertEquals(ImageRecords.snapshot(image), copy().getRecordsList());
        assertEquals(List.of(), loop.delaysMs());

        register(INCARNATION);
        assertTrue(writer.close().isDone());
        assertEquals(image.offset(), copy().getOffset());
    }

    @Test
    void uploadsAloneAreCopiedRarely() {
        RemoteLogHead head = RemoteLogHead.empty("d/", 0, 0);
        register(INCARNATION);
        publish(List.of(TieringRecords.head(INCARNATION, 0, head)));
        loop.timers.removeFirst().task.run();
        publish(List.of(TieringRecords.head(INCARNATION, 0, head.withStartOffset(1))));
        assertEquals(List.of(30_000L), loop.delaysMs());
        publish(List.of(TieringRecords.head(INCARNATION, 1, head)));
        assertEquals(List.of(1000L), loop.delaysMs());
    }

    @Test
    void aHungDirectoryIsPassedOver() throws IOException {
        io.setHung(List.of(preferred));
        register(INCARNATION);
        loop.timers.removeFirst().task.run();
        assertFalse(Files.exists(file));
        loop.timers.removeFirst().task.run();
        assertEquals(image.offset(), copy().getOffset());

        register(INCARNATION);
        assertTrue(writer.close().isDone());
        assertEquals(image.offset(), copy().getOffset());
    }

    @Test
    void secretsAreOmitted() throws IOException {
        ByteString secret = ByteString.copyFromUtf8("hush");
        Principal anna = Principal.of("User:anna");
        register(INCARNATION);
        publish(List.of(
                MetadataRecord.newBuilder()
                        .setScram(ScramRecord.newBuilder()
                                .setUser("anna")
                                .setMechanism(1)
                                .setStoredKey(secret)
                                .setServerKey(secret))
                        .build(),
                TokenRecords.token("hush", new DelegationToken(anna, anna, List.of(), 1, 2, 3)),
                ImageRecords.config(ConfigResource.broker(1), "listener.name.tls.ssl.keystore.password", "hush"),
                ImageRecords.config(ConfigResource.brokerDefault(), "key.of.a.later.release", "hush")));
        assertTrue(writer.close().isDone());
        assertEquals(4, copy().getOmittedCount());
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("hush"));
    }

    /** Runs tasks immediately, and timers only when the test does. */
    private static final class ManualLoop implements Shard {
        record Scheduled(Runnable task, long delayNanos) {}

        final List<Scheduled> timers = new ArrayList<>();

        List<Long> delaysMs() {
            return timers.stream()
                    .map(timer -> TimeUnit.NANOSECONDS.toMillis(timer.delayNanos))
                    .toList();
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Timer schedule(Runnable task, long delayNanos) {
            Scheduled timer = new Scheduled(task, delayNanos);
            timers.add(timer);
            return () -> timers.remove(timer);
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public long wallClockMs() {
            return 0;
        }

        @Override
        public boolean inShard() {
            return true;
        }
    }
}
