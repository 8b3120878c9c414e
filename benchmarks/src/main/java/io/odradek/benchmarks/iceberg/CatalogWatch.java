package io.odradek.benchmarks.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.odradek.it.cluster.BackgroundProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Counts a table's rows from its current snapshot, through a REST catalog. */
record CatalogWatch(HttpClient http, String url) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Empty while the table has no snapshot. */
    JsonNode summary(String table) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + "/v1/namespaces/kafka/tables/" + table))
                .build();
        JsonNode metadata = JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofByteArray())
                        .body())
                .path("metadata");
        return metadata.path("snapshots")
                .valueStream()
                .filter(snapshot -> snapshot.path("snapshot-id").equals(metadata.path("current-snapshot-id")))
                .map(snapshot -> snapshot.path("summary"))
                .findFirst()
                .orElseGet(JSON::createObjectNode);
    }

    long rows(String table) throws IOException, InterruptedException {
        JsonNode summary = summary(table);
        return summary.path("total-records").asLong()
                - summary.path("total-position-deletes").asLong();
    }

    /** Fails if the writer ends, or the table gets more rows. */
    void await(String table, long rows, BackgroundProcess writer) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + Duration.ofMinutes(20).toNanos();
        for (long found = rows(table); found != rows; found = rows(table)) {
            if (found > rows || !writer.isAlive() || System.nanoTime() > deadline) {
                throw new IllegalStateException(
                        "Table %s has %d rows instead of %d:%n%s".formatted(table, found, rows, writer.output()));
            }
            Thread.sleep(200);
        }
    }
}
