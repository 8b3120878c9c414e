package io.odradek.broker.health;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Chooses the few peers that a broker probes, so that a cluster's probes grow with its brokers and not with their square. Pure. */
final class ProbeTargets {
    /** Of suspects, and again of other peers. */
    static final int LINKS_MAX = 6;

    private static final int ASKED_MAX = 3;

    private ProbeTargets() {}

    /**
     * The peers whose links to probe.
     *
     * @param unreachable those that have failed before; they come first, so that a lasting fault is always reported alike
     * @param suspects those whose replication has stalled
     * @param sample whether to add others, which shows the controller which end of a broken link is at fault
     */
    static List<Integer> forLinks(
            ClusterImage image,
            int self,
            Collection<Integer> unreachable,
            Collection<Integer> suspects,
            boolean sample) {
        Set<Integer> targets = new LinkedHashSet<>(spread(image, self, unreachable::contains));
        targets.addAll(spread(image, self, suspects::contains));
        Set<Integer> chosen =
                new LinkedHashSet<>(targets.stream().limit(LINKS_MAX).toList());
        if (sample) {
            spread(image, self, _ -> true).stream().limit(LINKS_MAX).forEach(chosen::add);
        }
        return List.copyOf(chosen);
    }

    /** The peers that a broker without a controller asks in this round: one that has a controller, or else the next few. */
    static List<Integer> toAsk(ClusterImage image, int self, int round, IntPredicate hasController) {
        List<Integer> peers = spread(image, self, _ -> true);
        List<Integer> asked = new ArrayList<>(
                peers.stream().filter(hasController::test).limit(1).toList());
        if (asked.isEmpty()) {
            for (int i = 0; i < Math.min(ASKED_MAX, peers.size()); i++) {
                asked.add(peers.get((int) (((long) round * ASKED_MAX + i) % peers.size())));
            }
        }
        return asked;
    }

    /** The unfenced peers that match, alternating between racks. Each broker begins with the ids after its own. */
    private static List<Integer> spread(ClusterImage image, int self, IntPredicate filter) {
        Map<String, Integer> countByRack = new LinkedHashMap<>();
        Map<Integer, Integer> rankById = new LinkedHashMap<>();
        image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && broker.id() != self && filter.test(broker.id()))
                .sorted(Comparator.<BrokerImage, Boolean>comparing(broker -> broker.id() < self)
                        .thenComparingInt(BrokerImage::id))
                .forEach(broker -> rankById.put(broker.id(), countByRack.merge(broker.rack(), 1, Integer::sum)));
        return rankById.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
