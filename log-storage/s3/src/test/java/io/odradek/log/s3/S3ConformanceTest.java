package io.odradek.log.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.log.io.ObjectStoreConformance;
import io.odradek.testing.FreePort;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the S3 store against a real MinIO, which {@code integration-tests/install-minio} installs. */
final class S3ConformanceTest extends ObjectStoreConformance {
    private static final Path MINIO = Path.of(System.getProperty("user.home"), ".cache/odradek/minio/bin/minio");

    private static @Nullable Process server;
    private static String endpoint = "";
    private static int prefixes;

    @BeforeAll
    static void startMinio(@TempDir Path directory) throws IOException, InterruptedException {
        if (!Files.isExecutable(MINIO)) {
            Prerequisite.missing("MinIO is not installed; run: integration-tests/install-minio");
        }
        endpoint = "http://127.0.0.1:" + FreePort.next();
        Files.createDirectories(directory.resolve("data/bucket"));
        Path log = directory.resolve("minio.log");
        var builder = new ProcessBuilder(
                        MINIO.toString(), "server", "--address", endpoint.substring(7), "--certs-dir", "certs", "data")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("MINIO_"));
        builder.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        TestStores.ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD",
                        TestStores.SECRET_KEY,
                        "MINIO_SITE_REGION",
                        TestStores.REGION,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off"));
        Process process = builder.start();
        server = process;
        for (int poll = 0; !Files.readString(log).contains("API: "); poll++) {
            assertTrue(process.isAlive() && poll < 1200, Files.readString(log));
            Thread.sleep(50);
        }
    }

    @AfterAll
    static void stopMinio() throws InterruptedException {
        if (server != null) {
            server.destroyForcibly().waitFor();
        }
    }

    @Override
    protected ObjectStore open() {
        return TestStores.open(endpoint, Map.of(StoreSetting.URL, "s3://bucket/my tests+é/" + prefixes++));
    }

    @Test
    void eachWrongSettingGivesOneErrorThatNamesItsKey() {
        Map<StoreSetting, String> wrong = Map.of(
                StoreSetting.URL, "s3://no-such-bucket",
                StoreSetting.ACCESS_KEY_ID, "wrongkey",
                StoreSetting.SECRET_ACCESS_KEY, "wrongsecret",
                StoreSetting.REGION, "eu-west-1",
                StoreSetting.ENDPOINT, endpoint.substring(7));
        wrong.forEach((setting, value) -> {
            try (ObjectStore store = TestStores.open(endpoint, Map.of(setting, value))) {
                for (var request : List.of(
                        store.put("a", text("x".repeat(2_000_000))),
                        store.getAll("a", 1),
                        store.list("", ""),
                        store.delete(List.of("a", "b")))) {
                    String message = assertFails(Kind.MISCONFIGURED, request).toString();
                    assertTrue(message.contains(setting.key()), message);
                    assertFalse(message.matches(".*(wrongsecret|wrongkey|testsecret|testkey).*"), message);
                }
            }
        });
    }

    @Test
    void nothingIsStoredUnencryptedIfTheServerCannotEncrypt() {
        try (ObjectStore store = TestStores.open(endpoint, Map.of(StoreSetting.ENCRYPTION, "AES256"))) {
            String message = assertFails(Kind.MISCONFIGURED, store.put("plain", text("a")))
                    .toString();
            assertTrue(message.contains(StoreSetting.ENCRYPTION.key()), message);
            assertEquals(List.of(), store.list("plain", "").join().entries());
        }
    }
}
