package io.odradek.it.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Iceberg's own REST catalog server, with its tables in MinIO.
 *
 * @param s3 the properties with which Iceberg's clients, in Java or Python, access those
 */
public record ExternalCatalog(BackgroundProcess process, String url, Map<String, String> s3) implements AutoCloseable {
    /** The programs for Iceberg tables, and where their script installs what they need. */
    public static final Path SOURCES = Stream.of("iceberg/install", "integration-tests/iceberg/install")
            .map(script -> Path.of(script).toAbsolutePath())
            .filter(Files::isRegularFile)
            .map(Path::getParent)
            .findFirst()
            .orElseThrow();

    public static final Path INSTALLED = Path.of(System.getProperty("user.home"), ".cache/odradek/iceberg");

    public static Command.Result install(String... programs) {
        return Command.of(SOURCES.resolve("install").toString(), programs)
                .within(Duration.ofMinutes(15))
                .run();
    }

    public static ExternalCatalog start(MinioServer minio, Path directory) {
        int port = Ports.free();
        Map<String, String> s3 = Map.of(
                "s3.access-key-id", MinioServer.ACCESS_KEY,
                "s3.secret-access-key", MinioServer.SECRET_KEY,
                "s3.endpoint", minio.endpoint(),
                "s3.path-style-access", "true",
                "s3.region", MinioServer.REGION,
                "client.region", MinioServer.REGION);
        List<String> line = new ArrayList<>(List.of(
                Command.currentJava(),
                "-cp",
                INSTALLED + "/catalog/*",
                SOURCES + "/catalog/RestCatalogServer.java",
                Integer.toString(port),
                "uri=jdbc:sqlite:" + directory.resolve("catalog.db"),
                "clients=1",
                "io-impl=org.apache.iceberg.aws.s3.S3FileIO",
                "warehouse=s3://" + MinioServer.BUCKET + "/lake"));
        s3.forEach((key, value) -> line.add(key + "=" + value));
        var process = BackgroundProcess.start(
                line, directory, Map.of("AWS_EC2_METADATA_DISABLED", "true"), directory.resolve("catalog.log"));
        Await.until(
                "the external catalog listens",
                ProcessCluster.START_DEADLINE,
                () -> process.output().contains("Listening"));
        return new ExternalCatalog(process, "http://127.0.0.1:" + port, s3);
    }

    /** Those of a worker, and of Iceberg's Connect sink. */
    public Map<String, String> writerSettings() {
        Map<String, String> settings = new HashMap<>(Map.of("iceberg.catalog.uri", url));
        s3.forEach((key, value) -> settings.put("iceberg.catalog." + key, value));
        return settings;
    }

    @Override
    public void close() {
        process.close();
    }
}
