package io.odradek.broker.diagnostics;

import io.odradek.broker.api.OwnApi;
import io.odradek.broker.api.data.RackTraffic;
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
import io.odradek.common.runtime.Futures;
import io.odradek.common.schemas.SchemaServiceStatus;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.DescribeBrokerStatusRequest;
import io.odradek.wire.message.DescribeBrokerStatusResponse;
import io.odradek.wire.message.DescribeBrokerStatusResponse.Broker;
import io.odradek.wire.message.DescribeBrokerStatusResponse.Concern;
import io.odradek.wire.message.DescribeBrokerStatusResponse.CoordinatorFailed;
import io.odradek.wire.message.DescribeBrokerStatusResponse.Damage;
import io.odradek.wire.message.DescribeBrokerStatusResponse.Incident;
import io.odradek.wire.message.DescribeBrokerStatusResponse.Limit;
import io.odradek.wire.message.DescribeBrokerStatusResponse.RackBytes;
import io.odradek.wire.message.DescribeBrokerStatusResponse.SchemaRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reports a broker's health: demotion, broken links, damaged replicas, recent repairs and losses, exhausted limits,
 * coordinators that failed to load, the schema registry, tiered storage, reads by rack, and what is unfit for
 * production. Reads no file. Thread-safe.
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
        long schemaBytesMax,
        RackTraffic traffic,
        Supplier<List<ProductionConcern>> concerns) {
    public OwnApi<DescribeBrokerStatusRequest> api() {
        return new OwnApi<>(
                ApiKey.DESCRIBE_BROKER_STATUS,
                (_, _) -> collect(),
                (code, message) -> DescribeBrokerStatusResponse.builder()
                        .errorCode(code)
                        .errorMessage(message)
                        .build());
    }

    public TieringReporter tiering() {
        return new TieringReporter(replicas.tier(), replicas);
    }

    private CompletableFuture<DescribeBrokerStatusResponse> collect() {
        var limit = new ReportLimit();
        return replicas.gather(ShardReplicas::damage)
                .thenCombine(failedCoordinators(), (damage, failed) -> report(damage, failed, limit))
                .thenCompose(report -> tiering().addSummary(report, limit))
                .thenApply(report -> report.truncated(limit.isTruncated()).build());
    }

    private DescribeBrokerStatusResponse.Builder report(
            List<List<ReplicaDamage>> damage, List<String> failed, ReportLimit limit) {
        GrayFailureStatus status = health.status();
        ClusterImage image = metadata.current();
        return DescribeBrokerStatusResponse.builder()
                .broker(new Broker(
                        inService.getAsBoolean(),
                        status.demotion().name(),
                        status.fsyncMs(),
                        List.copyOf(health.unreachablePeers())))
                .schemaRegistry(limit
                        .take(Stream.of(schemas.get())
                                .filter(one -> one.state() != SchemaServiceStatus.State.IDLE)
                                .map(this::entry))
                        .stream()
                        .findAny()
                        .orElse(null))
                .fetched(traffic.totals().entrySet().stream()
                        .filter(flow -> flow.getKey().kind() == RackTraffic.Kind.FETCH)
                        .map(flow -> new RackBytes(flow.getKey().peerRack(), flow.getValue()))
                        .toList())
                .concerns(concerns.get().stream()
                        .map(one -> new Concern(one.cause(), one.text(), one.remedy()))
                        .toList())
                .failedCoordinators(failed.stream().map(CoordinatorFailed::new).toList())
                .limits(limits.get().stream()
                        .map(one -> new Limit(one.setting(), one.usedBytes(), one.limitBytes()))
                        .toList())
                .incidents(limit.take(replicas.integrityStats().incidents().latest().stream()
                        .flatMap(one -> entry(image, one).stream())))
                .damage(limit.take(damage.stream().flatMap(List::stream).flatMap(one -> entry(image, one).stream())));
    }

    private SchemaRegistry entry(SchemaServiceStatus status) {
        return new SchemaRegistry(
                status.state() == SchemaServiceStatus.State.LOADED,
                status.problem(),
                status.skippedRecords(),
                status.ambiguousIds(),
                status.memoryBytes(),
                schemaBytesMax);
    }

    private static Optional<Damage> entry(ClusterImage image, ReplicaDamage damage) {
        return image.topic(damage.key().topicId())
                .map(topic -> new Damage(
                        topic.name(),
                        damage.key().partition(),
                        damage.state().name(),
                        damage.offset(),
                        damage.detail()));
    }

    private Optional<Incident> entry(ClusterImage image, IntegrityIncidents.Incident incident) {
        return image.topic(incident.key().topicId())
                .map(topic -> new Incident(
                        topic.name(),
                        incident.key().partition(),
                        incident.kind().name(),
                        control.wallClockMs() - incident.atMs(),
                        incident.detail()));
    }

    /** The topic of each coordinator that failed to load. */
    private CompletableFuture<List<String>> failedCoordinators() {
        return Futures.all(coordinators.entrySet().stream()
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
