package io.odradek.broker.diagnostics;

import io.odradek.broker.coordinator.runtime.CoordinatorStatus;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.health.GrayFailureStatus;
import io.odradek.broker.health.HealthMonitor;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.ReplicaDamage;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.integrity.IntegrityIncidents;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reports a broker's health: demotion, broken links, damaged replicas, recent repairs and losses, exhausted limits,
 * coordinators that failed to load, the schema registry, and tiered storage. Reads no file. Thread-safe.
 *
 * @param inService whether a controller has recently acknowledged a heartbeat
 * @param coordinators by the name of their topic
 */
public record StatusReporter(
        Shard control,
        MetadataView metadata,
        ReplicaManager replicas,
        HealthMonitor health,
        BooleanSupplier inService,
        Supplier<List<HeapBudget.Exhaustion>> limits,
        Map<String, HostedCoordinators<?>> coordinators,
        Supplier<SchemaServiceStatus> schemas,
        long schemaBytesMax)
        implements ReportSource {

    @Override
    public CompletableFuture<Report> collect() {
        return collectLocal().thenCombine(tiering().summary(), (report, addTiering) -> {
            addTiering.accept(report);
            return report;
        });
    }

    TieringReporter tiering() {
        return new TieringReporter(replicas.tier(), replicas);
    }

    private CompletableFuture<Report> collectLocal() {
        return replicas.gather(ShardReplicas::damage).thenCombine(failedCoordinators(), (damage, failed) -> {
            Report report = new Report();
            addBroker(report);
            addSchemaRegistry(report);
            failed.forEach(topic -> report.add("coordinator-failed", "topic", topic));
            limits.get()
                    .forEach(one -> report.add(
                            "limit", "setting", one.setting(), "used", one.usedBytes(), "limit", one.limitBytes()));
            ClusterImage image = metadata.current();
            replicas.integrityStats().incidents().latest().forEach(one -> add(report, image, one));
            damage.stream().flatMap(List::stream).forEach(one -> add(report, image, one));
            return report;
        });
    }

    private void addBroker(Report report) {
        GrayFailureStatus status = health.status();
        report.add(
                "broker",
                "inService",
                inService.getAsBoolean(),
                "demotion",
                status.demotion(),
                "fsyncMs",
                status.fsyncMs(),
                "unreachable",
                health.unreachablePeers().stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    private void addSchemaRegistry(Report report) {
        SchemaServiceStatus status = schemas.get();
        if (status.state() != SchemaServiceStatus.State.IDLE) {
            report.add(
                    "schema-registry",
                    "loaded",
                    status.state() == SchemaServiceStatus.State.LOADED,
                    "problem",
                    status.problem(),
                    "skipped",
                    status.skippedRecords(),
                    "ambiguous",
                    status.ambiguousIds(),
                    "used",
                    status.memoryBytes(),
                    "limit",
                    schemaBytesMax);
        }
    }

    private static void add(Report report, ClusterImage image, ReplicaDamage damage) {
        image.topic(damage.key().topicId())
                .ifPresent(topic -> report.add(
                        "damage",
                        "topic",
                        topic.name(),
                        "partition",
                        damage.key().partition(),
                        "state",
                        damage.state(),
                        "offset",
                        damage.offset(),
                        "detail",
                        damage.detail()));
    }

    private void add(Report report, ClusterImage image, IntegrityIncidents.Incident incident) {
        image.topic(incident.key().topicId())
                .ifPresent(topic -> report.add(
                        "incident",
                        "topic",
                        topic.name(),
                        "partition",
                        incident.key().partition(),
                        "kind",
                        incident.kind(),
                        "ageMs",
                        control.wallClockMs() - incident.atMs(),
                        "detail",
                        incident.detail()));
    }

    /** The topic of each coordinator that failed to load. */
    private CompletableFuture<List<String>> failedCoordinators() {
        return ReportSource.all(coordinators.entrySet().stream()
                        .flatMap(kind -> kind.getValue().status(_ -> true).stream()
                                .map(part -> part.thenApply(all -> all.stream()
                                        .filter(one -> one.state() == CoordinatorStatus.State.FAILED)
                                        .map(_ -> kind.getKey())
                                        .toList())))
                        .toList())
                .thenApply(parts ->
                        parts.stream().flatMap(List::stream).distinct().sorted().toList());
    }
}
