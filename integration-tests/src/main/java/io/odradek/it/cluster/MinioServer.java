package io.odradek.it.cluster;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.objectstore.runtime.ObjectStores;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A MinIO process on a loopback port, with the bucket {@link #BUCKET}. {@code integration-tests/install-minio} installs it. */
public final class MinioServer implements AutoCloseable {
    public static final String NOT_INSTALLED = "MinIO is not installed; run: integration-tests/install-minio";

    public static final String BUCKET = "odradek";
    public static final String ACCESS_KEY = "testkey";
    public static final String SECRET_KEY = "testsecret";
    public static final String REGION = "us-east-1";

    private static final Path PROGRAM = Path.of(System.getProperty("user.home"), ".cache/odradek/minio/bin/minio");

    private final Path directory;
    private final int port = Ports.free();
    private @Nullable BackgroundProcess process;
    private int starts;

    private MinioServer(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** Returns whether MinIO is installed, and prints a warning if not. */
    public static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    /** Starts a server that keeps its data and logs in {@code directory}, and waits until it serves requests. */
    public static MinioServer start(Path directory) {
        var server = new MinioServer(directory);
        server.createBucket(BUCKET);
        server.restart();
        return server;
    }

    /** Creates a bucket: for a MinIO with one drive, that is a directory. */
    public void createBucket(String name) {
        try {
            Files.createDirectories(directory.resolve("data").resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** kill -9. */
    public void kill() {
        if (process == null) {
            return;
        }
        try {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.close();
        process = null;
    }

    /** Kills the server if it runs, and starts it with the same port and data. */
    public void restart() {
        kill();
        BackgroundProcess started = BackgroundProcess.start(
                List.of(PROGRAM.toString(), "server", "--address", "127.0.0.1:" + port, "--certs-dir", "certs", "data"),
                directory,
                Map.of(
                        "MINIO_ROOT_USER", ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD", SECRET_KEY,
                        "MINIO_UPDATE", "off",
                        "MINIO_BROWSER", "off",
                        "MINIO_CALLHOME_ENABLE", "off"),
                directory.resolve("minio-" + ++starts + ".log"));
        process = started;
        Await.until(
                "MinIO's start in " + directory,
                Duration.ofSeconds(60),
                () -> !started.isAlive() || started.output().contains("API: "));
        if (!started.isAlive()) {
            throw new IllegalStateException("MinIO exited: " + started.output());
        }
    }

    public int port() {
        return port;
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** The broker properties that enable tiered storage in {@link #BUCKET}. */
    public Map<String, String> brokerProperties() {
        return brokerProperties(endpoint());
    }

    /** @param endpoint this server's, or that of a {@link DelayProxy} in front of it */
    public Map<String, String> brokerProperties(String endpoint) {
        return propertiesFor(endpoint);
    }

    /** The same for a loopback endpoint at which no server need run. */
    public static Map<String, String> propertiesFor(String endpoint) {
        return Map.of(
                "remote.log.storage.system.enable",
                "true",
                StoreSetting.URL.key(),
                "s3://" + BUCKET,
                StoreSetting.ENDPOINT.key(),
                endpoint,
                StoreSetting.REGION.key(),
                REGION,
                StoreSetting.ACCESS_KEY_ID.key(),
                ACCESS_KEY,
                StoreSetting.SECRET_ACCESS_KEY.key(),
                SECRET_KEY);
    }

    /** Returns {@code spec} with tiered storage in this server. */
    public ClusterSpec configure(ClusterSpec spec) {
        ClusterSpec tiered = spec;
        for (var property : brokerProperties().entrySet()) {
            tiered = tiered.with(property.getKey(), property.getValue());
        }
        return tiered;
    }

    /** Opens {@link #BUCKET} with the S3 client of the distribution in {@code home}. */
    public ObjectStore openStore(Path home) {
        System.setProperty("aws.disableEc2Metadata", "true");
        return ObjectStores.open(new ObjectStoreConfig(brokerProperties()), new NioDisk(), home);
    }

    /** Lists all objects of {@code store} whose keys begin with {@code prefix}. */
    public static List<ObjectStore.Entry> listAll(ObjectStore store, String prefix) {
        List<ObjectStore.Entry> entries = new ArrayList<>();
        ObjectStore.Page page;
        do {
            page = store.list(prefix, entries.isEmpty() ? "" : entries.getLast().key())
                    .join();
            entries.addAll(page.entries());
        } while (page.truncated());
        return entries;
    }

    @Override
    public void close() {
        kill();
    }
}
