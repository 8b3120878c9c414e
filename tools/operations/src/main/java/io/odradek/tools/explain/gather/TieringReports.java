package io.odradek.tools.explain.gather;

import io.odradek.tools.explain.facts.TieredReplica;
import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.explain.facts.TieringStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;

/** Parses what brokers report about tiered storage. Pure. */
public final class TieringReports {
    private TieringReports() {}

    /**
     * The name of the broker resource whose configs describe that broker's tiered partitions. If the request names
     * config keys, they select topics.
     */
    public static String partitionsResource(int broker) {
        return "+0" + broker;
    }

    /** @param reports status reports by broker id; those of brokers without an object store are skipped */
    static Map<Integer, TieringStatus> statuses(Map<Integer, Config> reports) {
        Map<Integer, TieringStatus> statuses = new HashMap<>();
        reports.forEach((broker, report) -> {
            Map<String, List<ReportEntry>> entries = ReportEntry.parse(report);
            entries.getOrDefault("store", List.of())
                    .forEach(store -> statuses.put(broker, status(broker, store, entries)));
        });
        return statuses;
    }

    private static TieringStatus status(int broker, ReportEntry store, Map<String, List<ReportEntry>> entries) {
        return new TieringStatus(
                broker,
                store.text("location"),
                store.flag("verified"),
                store.text("rejection"),
                store.number("objectBytes"),
                store.number("copyRate"),
                store.number("backupIntervalMs"),
                store.number("backupAgeMs"),
                entries.getOrDefault("tiering-problem", List.of()).stream()
                        .map(one -> new TieringProblem(
                                broker,
                                one.constant("kind", TieringProblem.Kind.OTHER),
                                one.number("partition") < 0 ? null : one.partition(),
                                one.text("summary"),
                                one.text("message"),
                                one.number("ageMs")))
                        .toList(),
                entries.getOrDefault("tiered-topic", List.of()).stream()
                        .collect(Collectors.toMap(
                                one -> one.text("topic"),
                                one -> new TieringStatus.Led((int) one.number("led"), one.number("remoteBytes")))));
    }

    /** @param report the configs of {@link #partitionsResource} */
    public static List<TieredReplica> replicas(int broker, Config report) {
        return ReportEntry.parse(report).getOrDefault("tiered-replica", List.of()).stream()
                .map(one -> new TieredReplica(
                        broker,
                        one.partition(),
                        one.flag("leader"),
                        one.constant("mode", TieredReplica.Mode.UNRECOGNIZED),
                        one.number("start"),
                        one.number("localStart"),
                        one.number("remoteEnd"),
                        one.number("remoteBytes"),
                        one.number("pendingBytes"),
                        one.flag("copyLag"),
                        one.number("recalled")))
                .toList();
    }
}
