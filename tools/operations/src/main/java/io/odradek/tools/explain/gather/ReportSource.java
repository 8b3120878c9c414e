package io.odradek.tools.explain.gather;

import io.odradek.client.Call;
import io.odradek.client.ClientLibrary;
import io.odradek.client.KafkaConnections;
import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TieringStatus;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeBrokerStatusRequest;
import io.odradek.wire.message.DescribeBrokerStatusResponse;
import io.odradek.wire.message.DescribeClientActivityRequest;
import io.odradek.wire.message.DescribeClientActivityResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeTablesRequest;
import io.odradek.wire.message.DescribeTablesResponse;
import io.odradek.wire.message.DescribeTablesResponse.DescribedTable;
import io.odradek.wire.message.DescribeTieredPartitionsRequest;
import io.odradek.wire.message.DescribeTieredPartitionsResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Collects the brokers' own reports.
 *
 * @param settings those of the admin client
 * @param nodes the brokers that can be asked
 */
record ReportSource(Map<String, ?> settings, Collection<Node> nodes, HedgedAdminCalls calls) {
    /** Returns failures to the caller. That of an earlier release is an {@link UnsupportedVersionException}. */
    <R extends Response> HedgedAdminCalls.Results<Integer, R> request(
            Collection<Integer> brokers, Request request, Class<R> type) {
        var results = new HedgedAdminCalls.Results<Integer, R>(new HashMap<>(), new HashMap<>());
        List<Node> asked =
                nodes.stream().filter(node -> brokers.contains(node.id())).toList();
        if (asked.isEmpty()) {
            return results;
        }
        try (var connections = new KafkaConnections(settings, BootstrapProbe.CLIENT_ID)) {
            for (Call call : connections.callAll(asked, request, 0, calls.timeout(), asked.size())) {
                try {
                    R response = call.response(type);
                    response.errorCodes(code -> ClientLibrary.throwIfError((short) code, null));
                    results.values().put(call.node().id(), response);
                } catch (KafkaException e) {
                    results.failures().put(call.node().id(), e);
                }
            }
        }
        return results;
    }

    HedgedAdminCalls.Results<Integer, DescribeBrokerStatusResponse> requestStatus(Collection<Integer> brokers) {
        return request(brokers, new DescribeBrokerStatusRequest(), DescribeBrokerStatusResponse.class);
    }

    /**
     * The mirrors, with their brokers' progress. Failing to learn whether there are any is not recorded: the status request
     * fails alike.
     *
     * @param topics empty for all
     */
    DescribeMirrorsResponse mirrors(int broker, List<String> topics) {
        DescribeMirrorsResponse stored = requestMirrors(broker, topics, false)
                .values()
                .getOrDefault(broker, DescribeMirrorsResponse.builder().build());
        if (stored.mirrors().isEmpty()) {
            return stored;
        }
        var live = requestMirrors(broker, topics, true);
        live.failures().values().forEach(failure -> calls.recordMissing("the progress of mirrors", failure));
        return live.values().getOrDefault(broker, stored);
    }

    private HedgedAdminCalls.Results<Integer, DescribeMirrorsResponse> requestMirrors(
            int broker, List<String> topics, boolean live) {
        return request(
                List.of(broker), new DescribeMirrorsRequest("", topics, live, false), DescribeMirrorsResponse.class);
    }

    /**
     * A cluster with a broker that lacks the API has no tables.
     *
     * @param topic empty for all
     */
    List<DescribedTable> tables(int broker, String topic) {
        var results = request(List.of(broker), new DescribeTablesRequest(topic, false), DescribeTablesResponse.class);
        results.failures().values().stream()
                .filter(failure -> !(failure instanceof UnsupportedVersionException))
                .forEach(failure -> calls.recordMissing("Iceberg tables", failure));
        DescribeTablesResponse response = results.values().get(broker);
        return response == null ? List.of() : response.tables();
    }

    private HedgedAdminCalls.Results<Integer, DescribeClientActivityResponse> requestActivity(
            Collection<Integer> brokers) {
        return request(brokers, new DescribeClientActivityRequest(), DescribeClientActivityResponse.class);
    }

    /** @param unknown the result for a constant that a later release has added */
    static <E extends Enum<E>> E constant(String name, E unknown) {
        return Stream.of(unknown.getDeclaringClass().getEnumConstants())
                .filter(one -> one.name().equals(name))
                .findAny()
                .orElse(unknown);
    }

    /** Collects the status of these brokers, and combines it with the activity. */
    BrokerReports status(Collection<Integer> brokers, ConsumerActivity activity) {
        var results = requestStatus(brokers);
        Set<Integer> unsupported = new HashSet<>();
        results.failures().forEach((broker, failure) -> {
            if (failure instanceof UnsupportedVersionException) {
                unsupported.add(broker);
            } else {
                calls.recordMissing(
                        "corruption, demotion and limits of brokers (DescribeConfigs on the cluster)", failure);
            }
        });
        Map<Integer, BrokerStatus> status = new HashMap<>();
        results.values().forEach((broker, report) -> status.put(broker, status(broker, report)));
        return new BrokerReports(status, unsupported, activity, tiering(TieringReports.statuses(results.values())));
    }

    /** Adds the partitions of those brokers that have any tiered ones. */
    private TieringFacts tiering(Map<Integer, TieringStatus> brokers) {
        String what = "some tiered partitions";
        var results = request(
                brokers.values().stream()
                        .filter(broker -> !broker.topics().isEmpty())
                        .map(TieringStatus::broker)
                        .toList(),
                new DescribeTieredPartitionsRequest(List.of(), false),
                DescribeTieredPartitionsResponse.class);
        results.failures().values().forEach(failure -> calls.recordMissing(what, failure));
        if (results.values().values().stream().anyMatch(DescribeTieredPartitionsResponse::truncated)) {
            calls.recordMissing(what, "a broker has more than it lists");
        }
        return TieringFacts.of(
                brokers,
                results.values().entrySet().stream()
                        .flatMap(one -> TieringReports.replicas(one.getKey(), one.getValue()).stream())
                        .toList());
    }

    static BrokerStatus status(int broker, DescribeBrokerStatusResponse report) {
        var registry = report.schemaRegistry();
        return new BrokerStatus(
                report.broker().inService(),
                constant(report.broker().demotion(), BrokerStatus.Demotion.UNRECOGNIZED),
                report.broker().fsyncMs(),
                Set.copyOf(report.broker().unreachable()),
                report.damage().stream()
                        .map(one -> new DamagedReplica(
                                broker,
                                new TopicPartition(one.topic(), one.partition()),
                                constant(one.state(), DamagedReplica.State.DAMAGED),
                                one.offset(),
                                one.detail()))
                        .toList(),
                report.incidents().stream()
                        .map(one -> new BrokerStatus.Incident(
                                broker,
                                new TopicPartition(one.topic(), one.partition()),
                                constant(one.kind(), BrokerStatus.Incident.Kind.UNRECOGNIZED),
                                one.ageMs(),
                                one.detail()))
                        .toList(),
                report.limits().stream()
                        .map(one -> new BrokerStatus.Limit(one.setting(), one.used(), one.limit()))
                        .toList(),
                report.failedCoordinators().stream().map(one -> one.topic()).toList(),
                registry == null
                        ? null
                        : new BrokerStatus.SchemaRegistry(
                                registry.loaded(),
                                registry.problem(),
                                registry.skipped(),
                                registry.ambiguous(),
                                registry.used(),
                                registry.limit()),
                report.fetched().stream().collect(Collectors.toMap(one -> one.rack(), one -> one.bytes(), Long::sum)),
                report.concerns().stream()
                        .map(one -> new BrokerStatus.Concern(one.cause(), one.text(), one.remedy()))
                        .toList());
    }

    /**
     * The first call starts the brokers' fetch traces. Failures are not recorded: the status request fails alike, and
     * rules draw no conclusion from a broker that is not traced.
     *
     * @param sinceMs for how long a trace must have been active to count
     */
    ConsumerActivity activity(Collection<Integer> brokers, long sinceMs) {
        Set<Integer> traced = new HashSet<>();
        Map<ConsumerActivity.Fetcher, ConsumerActivity.Fetches> fetches = new HashMap<>();
        Map<ConsumerActivity.GroupPartition, Long> commits = new HashMap<>();
        Map<ConsumerActivity.GroupPartition, ConsumerActivity.ShareDelivery> shares = new HashMap<>();
        requestActivity(brokers).values().forEach((broker, report) -> {
            if (!report.truncated() && report.trace().activeMs() >= sinceMs) {
                traced.add(broker);
            }
            report.fetches()
                    .forEach(one -> fetches.merge(
                            new ConsumerActivity.Fetcher(
                                    one.client(),
                                    GroupFactSource.host(one.host()),
                                    new TopicPartition(one.topic(), one.partition())),
                            new ConsumerActivity.Fetches(
                                    one.position(), one.idleMs(), one.rereadOffset(), one.rereads()),
                            (a, b) -> a.idleMs() <= b.idleMs() ? a : b));
            report.commits().forEach(one -> commits.put(key(one.group(), one.topic(), one.partition()), one.ageMs()));
            report.shares()
                    .forEach(one -> shares.put(key(one.group(), one.topic(), one.partition()), share(broker, one)));
        });
        return new ConsumerActivity(traced, fetches, commits, shares);
    }

    /**
     * The producer ids of all unfinished transactions, including those whose transactional ids ACLs hide. Empty unless
     * every transaction coordinator has reported.
     *
     * @param coordinators the partition count of {@code __transaction_state}
     */
    Optional<Set<Long>> transactionalProducers(Collection<Integer> brokers, int coordinators) {
        var results = requestActivity(brokers);
        var reports = results.values().values();
        boolean complete = results.failures().isEmpty()
                && reports.stream().noneMatch(DescribeClientActivityResponse::truncated)
                && reports.stream()
                                .mapToInt(report ->
                                        report.transactionCoordinators().size())
                                .sum()
                        == coordinators;
        return complete
                ? Optional.of(reports.stream()
                        .flatMap(report -> report.transactions().stream())
                        .map(one -> one.producerId())
                        .collect(Collectors.toSet()))
                : Optional.empty();
    }

    private static ConsumerActivity.GroupPartition key(String group, String topic, int partition) {
        return new ConsumerActivity.GroupPartition(group, new TopicPartition(topic, partition));
    }

    private static ConsumerActivity.ShareDelivery share(int broker, DescribeClientActivityResponse.Share share) {
        return new ConsumerActivity.ShareDelivery(
                broker,
                share.acknowledged(),
                share.locked(),
                share.maxLocks(),
                share.delayed(),
                share.delayedLimitReached(),
                share.pendingDeadLetters(),
                share.deadLetterTopic(),
                share.deadLetterFailure());
    }
}
