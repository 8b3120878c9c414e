package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TieringStatus;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * Collects the brokers' own reports. A broker serves them as the configs of the resource {@code +ID}, a name that the
 * admin client routes to that broker: its status for the type BROKER, and its consumers' activity for BROKER_LOGGER.
 */
record ReportSource(Admin admin, HedgedAdminCalls calls) {

    /** Returns failures to the caller; {@link #isUnsupported} recognizes that of an earlier release. */
    HedgedAdminCalls.Results<Integer, Config> request(ConfigResource.Type type, Collection<Integer> brokers) {
        return request(brokers, id -> new ConfigResource(type, "+" + id));
    }

    private HedgedAdminCalls.Results<Integer, Config> request(
            Collection<Integer> brokers, Function<Integer, ConfigResource> resource) {
        return calls.attempt(brokers, (ids, ms) -> {
            var futures = admin.describeConfigs(
                            ids.stream().map(resource).toList(), new DescribeConfigsOptions().timeoutMs(ms))
                    .values();
            return id -> futures.get(resource.apply(id));
        });
    }

    static boolean isUnsupported(Throwable failure) {
        return failure instanceof InvalidRequestException;
    }

    static boolean isTruncated(Config report) {
        return report.entries().stream().anyMatch(entry -> entry.name().startsWith("truncated/"));
    }

    /** Collects the status of these brokers, and combines it with the activity. */
    BrokerReports status(Collection<Integer> brokers, ConsumerActivity activity) {
        var results = request(ConfigResource.Type.BROKER, brokers);
        Set<Integer> unsupported = new HashSet<>();
        results.failures().forEach((broker, failure) -> {
            if (isUnsupported(failure)) {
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
                id -> new ConfigResource(ConfigResource.Type.BROKER, TieringReports.partitionsResource(id)));
        results.failures().values().forEach(failure -> calls.recordMissing(what, failure));
        if (results.values().values().stream().anyMatch(ReportSource::isTruncated)) {
            calls.recordMissing(what, "a broker has more than it lists");
        }
        return TieringFacts.of(
                brokers,
                results.values().entrySet().stream()
                        .flatMap(one -> TieringReports.replicas(one.getKey(), one.getValue()).stream())
                        .toList());
    }

    static BrokerStatus status(int broker, Config report) {
        Map<String, List<ReportEntry>> entries = ReportEntry.parse(report);
        ReportEntry self = of(entries, "broker").findFirst().orElseGet(() -> new ReportEntry("broker", Map.of()));
        return new BrokerStatus(
                self.flag("inService"),
                self.constant("demotion", BrokerStatus.Demotion.UNRECOGNIZED),
                self.number("fsyncMs"),
                Stream.of(self.text("unreachable").split(","))
                        .filter(id -> !id.isEmpty())
                        .map(Integer::valueOf)
                        .collect(Collectors.toSet()),
                of(entries, "damage")
                        .map(one -> new DamagedReplica(
                                broker,
                                one.partition(),
                                one.constant("state", DamagedReplica.State.DAMAGED),
                                one.number("offset"),
                                one.text("detail")))
                        .toList(),
                of(entries, "incident")
                        .map(one -> new BrokerStatus.Incident(
                                broker,
                                one.partition(),
                                one.constant("kind", BrokerStatus.Incident.Kind.UNRECOGNIZED),
                                one.number("ageMs"),
                                one.text("detail")))
                        .toList(),
                of(entries, "limit")
                        .map(one ->
                                new BrokerStatus.Limit(one.text("setting"), one.number("used"), one.number("limit")))
                        .toList(),
                of(entries, "coordinator-failed").map(one -> one.text("topic")).toList(),
                of(entries, "schema-registry")
                        .map(one -> new BrokerStatus.SchemaRegistry(
                                one.flag("loaded"),
                                one.text("problem"),
                                one.number("skipped"),
                                one.number("ambiguous"),
                                one.number("used"),
                                one.number("limit")))
                        .findFirst()
                        .orElse(null));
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
        request(ConfigResource.Type.BROKER_LOGGER, brokers).values().forEach((broker, report) -> {
            Map<String, List<ReportEntry>> entries = ReportEntry.parse(report);
            if (!isTruncated(report) && of(entries, "trace").anyMatch(one -> one.number("activeMs") >= sinceMs)) {
                traced.add(broker);
            }
            of(entries, "fetch")
                    .forEach(one -> fetches.merge(
                            new ConsumerActivity.Fetcher(
                                    one.text("client"), GroupFactSource.host(one.text("host")), one.partition()),
                            new ConsumerActivity.Fetches(
                                    one.number("position"),
                                    one.number("idleMs"),
                                    one.number("rereadOffset"),
                                    one.number("rereads")),
                            (a, b) -> a.idleMs() <= b.idleMs() ? a : b));
            of(entries, "commit").forEach(one -> commits.put(key(one), one.number("ageMs")));
            of(entries, "share").forEach(one -> shares.put(key(one), share(broker, one)));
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
        var results = request(ConfigResource.Type.BROKER_LOGGER, brokers);
        if (!results.failures().isEmpty() || results.values().values().stream().anyMatch(ReportSource::isTruncated)) {
            return Optional.empty();
        }
        var reports = results.values().values().stream().map(ReportEntry::parse).toList();
        return reports.stream()
                                .flatMap(entries -> of(entries, "transaction-coordinator"))
                                .count()
                        == coordinators
                ? Optional.of(reports.stream()
                        .flatMap(entries -> of(entries, "transaction"))
                        .map(one -> one.number("producerId"))
                        .collect(Collectors.toSet()))
                : Optional.empty();
    }

    private static ConsumerActivity.GroupPartition key(ReportEntry entry) {
        return new ConsumerActivity.GroupPartition(entry.text("group"), entry.partition());
    }

    private static ConsumerActivity.ShareDelivery share(int broker, ReportEntry entry) {
        return new ConsumerActivity.ShareDelivery(
                broker,
                entry.number("acknowledged"),
                entry.number("locked"),
                entry.number("maxLocks"),
                entry.number("delayed"),
                entry.flag("delayedLimitReached"),
                entry.number("pendingDeadLetters"),
                entry.text("deadLetterTopic"),
                entry.text("deadLetterFailure"));
    }

    private static Stream<ReportEntry> of(Map<String, List<ReportEntry>> entries, String kind) {
        return entries.getOrDefault(kind, List.of()).stream();
    }
}
