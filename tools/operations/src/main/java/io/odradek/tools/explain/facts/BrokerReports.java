package io.odradek.tools.explain.facts;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The facts that only the brokers' own reports contain.
 *
 * @param status by broker id
 * @param unsupported the brokers of a release that has no reports
 */
public record BrokerReports(
        Map<Integer, BrokerStatus> status, Set<Integer> unsupported, ConsumerActivity activity, TieringFacts tiering) {
    public static final BrokerReports NONE = new BrokerReports(Map.of(), Set.of(), ConsumerActivity.NONE);

    public BrokerReports {
        status = Map.copyOf(status);
        unsupported = Set.copyOf(unsupported);
    }

    public BrokerReports(Map<Integer, BrokerStatus> status, Set<Integer> unsupported, ConsumerActivity activity) {
        this(status, unsupported, activity, TieringFacts.NONE);
    }

    public Stream<DamagedReplica> damaged() {
        return new TreeMap<>(status).values().stream().flatMap(broker -> broker.damaged().stream());
    }

    public Stream<BrokerStatus.Incident> incidents() {
        return new TreeMap<>(status).values().stream().flatMap(broker -> broker.incidents().stream());
    }
}
