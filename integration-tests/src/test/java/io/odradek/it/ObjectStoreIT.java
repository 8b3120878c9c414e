package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.DelayProxy;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.MinioServer;
import io.odradek.log.io.NioDisk;
import io.odradek.testing.FreePort;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the distribution's clients in their class loaders, that for S3 against MinIO. */
@SideBySide
final class ObjectStoreIT {
    private static final int BLOCK = 256 << 10;
    private static final int BLOCKS = 32;

    private final Path home = Distribution.underTest().home();
    private final byte[] content = new byte[BLOCKS * BLOCK];

    @TempDir
    private Path directory;

    @Test
    void readsRunInParallelOnReusedConnectionsAndResumeAfterAKill() {
        Prerequisite.require(MinioServer.isInstalled(), MinioServer.NOT_INSTALLED);
        System.setProperty("aws.disableEc2Metadata", "true");
        new SplittableRandom(1).nextBytes(content);
        try (MinioServer minio = MinioServer.start(directory);
                DelayProxy proxy = DelayProxy.start(minio.port(), Duration.ZERO);
                ObjectStore direct = minio.openStore(home);
                ObjectStore store = ObjectStores.open(
                        new ObjectStoreConfig(minio.brokerProperties(proxy.endpoint())), new NioDisk(), home)) {
            store.put("a/object", List.of(ByteBuffer.wrap(content))).join();

            proxy.delay(Duration.ofMillis(500));
            long began = System.nanoTime();
            readAllBlocks(store);
            readAllBlocks(store);
            long elapsedMs = (System.nanoTime() - began) / 1_000_000;
            assertTrue(elapsedMs >= 1000 && elapsedMs < BLOCKS * 500, elapsedMs + " ms");
            assertEquals(2 * BLOCKS, proxy.requests("GET"));
            assertTrue(proxy.connections() <= BLOCKS + 1, proxy.connections() + " connections");

            proxy.delay(Duration.ZERO);
            minio.kill();
            var failure = ObjectStoreException.of(assertThrows(
                    CompletionException.class,
                    () -> direct.getAll("a/object", 1).join()));
            assertEquals(ObjectStoreException.Kind.UNAVAILABLE, failure.kind());
            assertTrue(failure.toString().contains("remote.log.storage.s3.endpoint"), failure::toString);

            minio.restart();
            Await.until("reads after the restart", Duration.ofSeconds(30), () -> {
                readAllBlocks(store);
                return true;
            });
            assertEquals(List.of(new ObjectStore.Entry("a/object", content.length)), MinioServer.listAll(direct, ""));
        }
    }

    private void readAllBlocks(ObjectStore store) {
        List<CompletableFuture<ByteBuffer>> reads = IntStream.range(0, BLOCKS)
                .mapToObj(block -> store.get("a/object", (long) block * BLOCK, BLOCK))
                .toList();
        for (int block = 0; block < BLOCKS; block++) {
            assertEquals(
                    ByteBuffer.wrap(content, block * BLOCK, BLOCK),
                    reads.get(block).join());
        }
    }

    @Test
    void theDistributionHasAllThatTheAzureClientNeeds() throws IOException {
        var config = new ObjectStoreConfig(Map.of(
                StoreSetting.URL.key(), "azure://container",
                StoreSetting.AZURE_ENDPOINT.key(), "http://127.0.0.1:" + FreePort.next() + "/account",
                StoreSetting.AZURE_SAS_TOKEN.key(), "sv=2025-01-05&sig=a"));
        try (ObjectStore store = ObjectStores.open(config, new NioDisk(), home)) {
            String message = assertThrows(CompletionException.class, store.list("", "")::join)
                    .toString();
            assertTrue(message.contains("List Blobs in azure://container got no complete response"), message);
        }
    }
}
