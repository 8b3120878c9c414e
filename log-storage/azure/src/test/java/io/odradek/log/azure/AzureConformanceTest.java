package io.odradek.log.azure;

import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_KEY;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_NAME;
import static io.odradek.common.objectstore.StoreSetting.AZURE_CONNECTION_STRING;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.AZURE_SAS_TOKEN;
import static io.odradek.common.objectstore.StoreSetting.URL;
import static io.odradek.log.azure.TestStores.ACCOUNT;
import static io.odradek.log.azure.TestStores.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.AccessTier;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.blob.specialized.BlobLeaseClientBuilder;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.log.io.ObjectStoreConformance;
import io.odradek.testing.FreePort;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Azure store against Azurite, Microsoft's emulator, which {@code integration-tests/azurite/install} installs. */
final class AzureConformanceTest extends ObjectStoreConformance {
    private static final Path AZURITE =
            Path.of(System.getProperty("user.home"), ".cache/odradek/azurite/node_modules/.bin/azurite-blob");

    private static @Nullable Process server;
    private static String endpoint = "";
    private static int prefixes;

    @BeforeAll
    static void startAzurite(@TempDir Path directory) throws IOException, InterruptedException {
        if (!Files.isExecutable(AZURITE)) {
            Prerequisite.missing("Azurite is not installed; run: integration-tests/azurite/install");
        }
        int port = FreePort.next();
        endpoint = "http://127.0.0.1:" + port + "/" + ACCOUNT;
        Path log = directory.resolve("azurite.log");
        var builder = new ProcessBuilder(
                        AZURITE.toString(),
                        "--blobHost",
                        "127.0.0.1",
                        "--blobPort",
                        Integer.toString(port),
                        "--inMemoryPersistence",
                        "--silent",
                        "--disableTelemetry")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + KEY);
        Process process = builder.start();
        server = process;
        for (int poll = 0; !Files.readString(log).contains("successfully listens"); poll++) {
            assertTrue(process.isAlive() && poll < 1200, Files.readString(log));
            Thread.sleep(50);
        }
        container().create();
    }

    @AfterAll
    static void stopAzurite() throws InterruptedException {
        if (server != null) {
            server.destroyForcibly().waitFor();
        }
    }

    private static BlobContainerClient container() {
        return AzureClients.create(TestStores.config(endpoint, Map.of()), "container", ForkJoinPool.commonPool());
    }

    private static String sas(String permissions) {
        return container()
                .generateSas(new BlobServiceSasSignatureValues(
                        OffsetDateTime.now(ZoneOffset.UTC).plusHours(1),
                        BlobContainerSasPermission.parse(permissions)));
    }

    @Override
    protected ObjectStore open() {
        return TestStores.open(endpoint, Map.of(URL, "azure://container/my tests+é%20/" + prefixes++));
    }

    @Test
    void aSasTokenAndAConnectionStringWorkLikeAKey() {
        String connection = "DefaultEndpointsProtocol=http;AccountName=%s;AccountKey=%s;BlobEndpoint=%s;"
                .formatted(ACCOUNT, KEY, endpoint);
        for (Map<StoreSetting, String> credentials : List.of(
                Map.of(AZURE_ACCOUNT_KEY, "", AZURE_SAS_TOKEN, "?" + sas("rwdl")),
                Map.of(
                        AZURE_ACCOUNT_KEY,
                        "",
                        AZURE_ACCOUNT_NAME,
                        "",
                        AZURE_ENDPOINT,
                        "",
                        AZURE_CONNECTION_STRING,
                        connection))) {
            try (ObjectStore store = TestStores.open(endpoint, credentials)) {
                store.put("signed/a", text("a")).join();
                assertEquals(text("a").getFirst(), store.getAll("signed/a", 1).join());
                store.delete(List.of("signed/a")).join();
                assertEquals(List.of(), store.list("signed/", "").join().entries());
            }
        }
    }

    @Test
    void eachWrongSettingGivesOneErrorThatNamesItsKey() {
        Map<StoreSetting, Map<StoreSetting, String>> wrong = Map.of(
                URL, Map.of(URL, "azure://no-such-container"),
                AZURE_ACCOUNT_KEY, Map.of(AZURE_ACCOUNT_KEY, "d3JvbmdzZWNyZXQ="),
                AZURE_SAS_TOKEN,
                        Map.of(
                                AZURE_ACCOUNT_KEY,
                                "",
                                AZURE_SAS_TOKEN,
                                sas("rwdl").replace("sig=", "sig=d3Jv")));
        wrong.forEach((setting, settings) -> {
            try (ObjectStore store = TestStores.open(endpoint, settings)) {
                for (var request : List.of(
                        store.put("a", text("x".repeat(2_000_000))),
                        store.getAll("a", 1),
                        store.list("", ""),
                        store.delete(List.of("a", "b")))) {
                    var failure = assertFails(Kind.MISCONFIGURED, request);
                    assertTrue(failure.toString().contains(setting.key()), failure::toString);
                    assertFalse(failure.toString().contains("d3Jv") || failure.getCause() != null, failure::toString);
                }
            }
        });
    }

    @Test
    void anArchivedBlobIsUnreadableAndALeasedOneKeepsNoOther() {
        try (ObjectStore store = TestStores.open(endpoint, Map.of())) {
            List<String> keys = List.of("states/archived", "states/leased", "states/plain");
            keys.forEach(key -> store.put(key, text("a")).join());
            container().getBlobClient("states/archived").setAccessTier(AccessTier.ARCHIVE);
            new BlobLeaseClientBuilder()
                    .blobClient(container().getBlobClient("states/leased"))
                    .buildClient()
                    .acquireLease(-1);

            assertFails(Kind.UNREADABLE, store.get("states/archived", 0, 1));
            assertFails(Kind.MISCONFIGURED, store.delete(keys));
            assertEquals(
                    List.of(new ObjectStore.Entry("states/leased", 1)),
                    store.list("states/", "").join().entries());
        }
    }
}
