package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.TieringStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * The replicas that brokers know to be corrupt or incomplete. No damage is known only if {@code damaged} and
 * {@code unchecked} are empty, and tiered storage has no problem.
 *
 * @param unchecked by broker id, why that broker gave no report, or an incomplete one
 * @param tiering by broker id; only the brokers that have an object store
 */
public record DataIntegrity(
        List<DamagedReplica> damaged, Map<Integer, String> unchecked, Map<Integer, TieringStatus> tiering) {

    public DataIntegrity {
        damaged = List.copyOf(damaged);
        unchecked = Collections.unmodifiableMap(new TreeMap<>(unchecked));
        tiering = Collections.unmodifiableMap(new TreeMap<>(tiering));
    }

    /** Sends one small request to each broker, which needs DescribeConfigs on the cluster. Blocks for at most the timeout. */
    public static DataIntegrity check(Map<String, ?> settings, Collection<Node> brokers, Duration timeout) {
        var results = new ReportSource(settings, brokers, new HedgedAdminCalls(timeout))
                .requestStatus(brokers.stream().map(Node::id).toList());
        Map<Integer, String> unchecked = new TreeMap<>();
        results.failures().forEach((broker, failure) -> unchecked.put(broker, reason(failure, timeout)));
        results.values().forEach((broker, report) -> {
            if (report.truncated()) {
                unchecked.put(broker, "it has more damaged replicas than it lists");
            }
        });
        return new DataIntegrity(
                new TreeMap<>(results.values())
                        .entrySet().stream()
                                .flatMap(one -> ReportSource.status(one.getKey(), one.getValue()).damaged().stream())
                                .toList(),
                unchecked,
                TieringReports.statuses(results.values()));
    }

    private static String reason(Throwable failure, Duration timeout) {
        return switch (failure) {
            case AuthorizationException _ -> "this user lacks DescribeConfigs on the cluster";
            case TimeoutException _ -> "no response within " + timeout.toMillis() + " ms";
            case UnsupportedVersionException _ -> "its release does not report corruption";
            default -> Launcher.errorMessage(failure);
        };
    }
}
