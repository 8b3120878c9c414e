package io.odradek.broker.metrics;

import io.odradek.broker.schemas.runtime.SchemaModules;
import io.odradek.common.http.HttpResponseCounts;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.HashMap;
import java.util.Map;

/** Metrics of the schema registry and the HTTP listeners. Collecting them does not start the registry. Thread-safe. */
public record SchemaRegistryMetrics(SchemaModules schemas) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        MetricsBuilder metrics = new MetricsBuilder();
        SchemaServiceStatus status = schemas.status();
        metrics.gauge(
                "odradek_schema_registry_unavailable",
                "Whether the schema registry is needed on this broker, but is loading or cannot read _schemas",
                status.whyUnavailable().isPresent() ? 1 : 0);
        metrics.gauge(
                "odradek_schema_registry_offset",
                "Offset up to which this broker has read _schemas",
                status.nextOffset());
        metrics.gauge("odradek_schema_registry_subjects", "Subjects in the schema registry", status.subjects());
        metrics.gauge(
                "odradek_schema_registry_versions",
                "Versions in the schema registry, including soft-deleted ones",
                status.versions());
        metrics.gauge(
                "odradek_schema_registry_memory_bytes",
                "Estimated heap of the schema registry's contents",
                status.memoryBytes());
        metrics.gauge(
                "odradek_schema_registry_memory_max_bytes",
                "The value of schema.registry.state.max.bytes",
                schemas.memoryBytesMax());
        metrics.counter(
                "odradek_schema_registry_skipped_records",
                "Records of _schemas that could not be read",
                status.skippedRecords());
        metrics.gauge(
                "odradek_schema_registry_ambiguous_ids",
                "Ids that stand for more than one schema",
                status.ambiguousIds());
        Map<Labels, Double> responses = new HashMap<>();
        add(responses, "schema-registry", schemas.registryResponses());
        add(responses, "rest-proxy", schemas.proxyResponses());
        add(responses, "iceberg-catalog", schemas.catalogResponses());
        metrics.counters(
                "odradek_http_responses",
                "Responses of the schema registry, the REST proxy and the Iceberg catalog",
                responses);
        return metrics.snapshots();
    }

    private static void add(Map<Labels, Double> responses, String listener, HttpResponseCounts counts) {
        for (int hundreds : new int[] {2, 4, 5}) {
            responses.put(Labels.of("listener", listener, "status", hundreds + "xx"), (double) counts.count(hundreds));
        }
    }
}
