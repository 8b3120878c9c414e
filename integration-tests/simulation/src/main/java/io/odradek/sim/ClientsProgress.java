package io.odradek.sim;

import io.odradek.sim.check.ClusterChecker.Violation;
import java.util.List;
import java.util.Map;

/**
 * While a fault lasts, every producer and consumer makes progress on every partition if it reaches whichever racks the cluster keeps.
 * The clients of at least one rack do.
 *
 * @param clients by rack
 */
record ClientsProgress(ScriptedCluster cluster, ZoneLayout layout, Map<String, ZoneClients> clients) {
    /** @param separated the racks whose clients may be unable to reach a leader */
    void check(long deadlineMs, List<String> separated) {
        boolean allStalled = clients.entrySet().stream()
                .filter(place -> layout.racks().contains(place.getKey()))
                .allMatch(place -> place.getValue().outageEndMs() > deadlineMs);
        clients.forEach((rack, place) -> {
            if (place.outageEndMs() > deadlineMs && (allStalled || !separated.contains(rack))) {
                throw new Violation(
                        getClass(),
                        "clients in rack '%s' waited until %d ms, beyond %d ms, with %s separated; %s; %s"
                                .formatted(
                                        rack,
                                        place.outageEndMs(),
                                        deadlineMs,
                                        separated,
                                        place,
                                        Convergence.describePending(cluster.hosts)));
            }
        });
    }
}
