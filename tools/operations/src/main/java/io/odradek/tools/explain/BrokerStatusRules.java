package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.state.LogDirView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Diagnoses running brokers from their own reports: gray failures, exhausted limits and failed coordinators. Pure. */
record BrokerStatusRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final long SLOW_FSYNC_MS = 500;
    private static final long HUNG_FSYNC_MS = 10_000;

    /** @param clusterWide whether to include brokers that host none of the partitions in question */
    List<Finding> findings(boolean clusterWide) {
        Set<Integer> hosts = facts.partitions().stream()
                .flatMap(one -> one.replicas().stream())
                .collect(Collectors.toSet());
        Map<Integer, BrokerStatus> reports =
                new TreeMap<>(facts.after().reports().status());
        reports.keySet().removeIf(id -> !clusterWide && !hosts.contains(id));
        List<Finding> findings = new ArrayList<>();
        reports.forEach((id, status) -> {
            if (facts.isIsolated(id)) {
                findings.add(isolated(id));
            } else {
                grayFailure(id, status).ifPresent(findings::add);
                brokenLinks(id, status).ifPresent(findings::add);
            }
            status.failedCoordinators().stream()
                    .filter(topic -> facts.reportedTwice(
                            id, one -> one.failedCoordinators().contains(topic)))
                    .forEach(topic -> findings.add(failedCoordinator(id, topic)));
            status.limits().forEach(limit -> findings.add(limit(id, limit)));
        });
        if (clusterWide) {
            facts.brokers().forEach(broker -> partitionLimit(broker).ifPresent(findings::add));
            notFsynced().ifPresent(findings::add);
            findings.addAll(unfitForProduction(reports));
            findings.addAll(new SchemaRegistryRules(facts, commands).findings());
        }
        Set<Integer> unsupported = facts.after().reports().unsupported();
        if (!unsupported.isEmpty()) {
            findings.add(Finding.ok(
                    "no-report",
                    "Corruption, demotion, limits and consumers' fetches were not checked on %s: that release does not report them."
                            .formatted(FindingFormat.ids("broker", unsupported))));
        }
        return findings;
    }

    private Finding isolated(int id) {
        return Finding.problem(
                "broker-isolated",
                ("Broker %d serves clients, but no controller acknowledges its heartbeats. Unless it is shutting down, it is cut"
                                + " off from the active controller. The leaders and ISRs that it reports may be stale.")
                        .formatted(id),
                "Check the network between broker %d and the controllers. It rejoins by itself. Then:".formatted(id),
                commands.explain(""));
    }

    private Optional<Finding> grayFailure(int id, BrokerStatus status) {
        String disk = "Check the disks of log.dirs on broker %d (iostat -x 1, dmesg).".formatted(id);
        String scope = " If only some log directories are affected, the broker's log names them.";
        return switch (status.demotion()) {
            case NOT_DEMOTED -> slowDisk(id, status, disk);
            case SLOW_DISK ->
                demoted(
                        id,
                        "its disk is much slower than the others', and its latest fsync took "
                                + FindingFormat.time(status.fsyncMs()),
                        disk + scope);
            case FULL_DISK ->
                facts.after().directoriesOf(id).stream().anyMatch(LogDirView::isFull)
                        ? Optional.empty()
                        : demoted(
                                id,
                                "a log directory was full, or rejects writes",
                                "It has free space now. Check its quota, and the limit on open files." + scope);
            case UNREACHABLE ->
                demoted(
                        id,
                        "connections between it and other brokers fail",
                        "Check the network between broker %d and the others, and its advertised inter-broker listener."
                                .formatted(id));
            case UNRECOGNIZED ->
                demoted(id, "the log of the active controller has the reason", "Repair what that log names.");
        };
    }

    private static Optional<Finding> demoted(int id, String reason, String advice) {
        return Optional.of(Finding.warning(
                "broker-demoted",
                "Broker %d is demoted: %s. Its affected replicas give up leadership, and leave the ISRs that do not need them."
                        .formatted(id, reason),
                advice + " It is restored automatically once the fault has been gone for 10 to 40 s."));
    }

    private Optional<Finding> slowDisk(int id, BrokerStatus status, String advice) {
        if (!facts.reportedTwice(id, one -> one.fsyncMs() >= SLOW_FSYNC_MS)) {
            return Optional.empty();
        }
        boolean hung = status.fsyncMs() >= HUNG_FSYNC_MS;
        return Optional.of(new Finding(
                hung && facts.partitions().stream().anyMatch(one -> one.isr().contains(id))
                        ? Severity.PROBLEM
                        : Severity.WARNING,
                "disk-slow",
                "An fsync on broker %d takes %s%s, and writes with acks=all wait for it wherever it is in sync. The broker is not demoted; none is if most disks are slow."
                        .formatted(id, FindingFormat.time(status.fsyncMs()), hung ? " or hangs" : ""),
                List.of(advice + " If several brokers are affected, check the storage that they share.")));
    }

    private Optional<Finding> brokenLinks(int id, BrokerStatus status) {
        Set<Integer> peers = new TreeSet<>(status.unreachable());
        peers.removeIf(peer -> !facts.responds(peer)
                || facts.isIsolated(peer)
                || !facts.reportedTwice(id, one -> one.unreachable().contains(peer)));
        return peers.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        "link-broken",
                        "Broker %d gets no response from %s, which this machine reaches. It cannot replicate from there."
                                .formatted(id, FindingFormat.ids("broker", peers)),
                        "Check the network and firewalls between them, and the advertised inter-broker listener:",
                        commands.explain("--addresses")));
    }

    private Finding failedCoordinator(int id, String topic) {
        return Finding.problem(
                "coordinator-failed",
                "Broker %d cannot load a coordinator from %s, so the groups or transactional ids of that partition are unavailable."
                        .formatted(id, topic),
                "Its server.log names the partition and the record. Move that leadership to another replica, for example by restarting the broker once this is safe:",
                commands.explain("--stop ?", id));
    }

    private static Finding limit(int id, BrokerStatus.Limit limit) {
        return Finding.problem(
                "limit-reached",
                "Broker %d rejects new ids or members: it has reached its share of %s (%s used, of %s for all that it replicates). Existing clients keep working."
                        .formatted(
                                id,
                                limit.setting(),
                                FindingFormat.bytes(limit.usedBytes()),
                                FindingFormat.bytes(limit.limitBytes())),
                "The Refused lines in its server.log name the ids. Fix the application that leaks them, or raise that setting or -Xmx; see docs/reference/limits.md.");
    }

    /** The default limit depends on the active controller's heap, and is not known here. */
    private Optional<Finding> partitionLimit(BrokerFacts broker) {
        long limit = broker.settings().number("max.broker.partitions", 0);
        long replicas = facts.after().directoriesOf(broker.id()).stream()
                .mapToLong(one -> one.sizes().size())
                .sum();
        return limit <= 0 || replicas < limit || !broker.settings().overrides().contains("max.broker.partitions")
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        "limit-reached",
                        "Broker %d has %s, and max.broker.partitions is %d: no new partition can be placed on it."
                                .formatted(broker.id(), FindingFormat.count(replicas, "replica"), limit),
                        "Add brokers, or raise that setting; see docs/reference/limits.md."));
    }

    private Optional<Finding> notFsynced() {
        List<Integer> brokers = facts.brokers().stream()
                .filter(broker -> broker.settings().text("log.flush.policy").equalsIgnoreCase("page-cache"))
                .map(BrokerFacts::id)
                .toList();
        return brokers.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.ok(
                        "not-fsynced",
                        "With log.flush.policy=page-cache on %s, a power failure of all replicas can lose acknowledged records."
                                .formatted(FindingFormat.ids("broker", brokers))));
    }

    /** Informational, like {@link #notFsynced}: a cluster for development works as it was meant to. */
    private static List<Finding> unfitForProduction(Map<Integer, BrokerStatus> reports) {
        Map<BrokerStatus.Concern, List<Integer>> brokers = new LinkedHashMap<>();
        reports.forEach((id, status) -> status.concerns()
                .forEach(concern ->
                        brokers.computeIfAbsent(concern, _ -> new ArrayList<>()).add(id)));
        return brokers.entrySet().stream()
                .map(one -> Finding.ok(
                        one.getKey().cause(),
                        "Unfit for production on %s: %s"
                                .formatted(
                                        FindingFormat.ids("broker", one.getValue()),
                                        one.getKey().text()),
                        one.getKey().remedy()))
                .toList();
    }
}
