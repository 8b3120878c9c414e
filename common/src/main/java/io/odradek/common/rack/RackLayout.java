package io.odradek.common.rack;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The racks of a cluster's brokers. Immutable. */
public final class RackLayout {
    /** What the loss of one rack would do to a partition whose replicas are all in sync. */
    public enum Loss {
        /** Too few replicas remain for {@code acks=all}. */
        WRITES,
        /** No replica remains. */
        RECORDS
    }

    /** A partition's dependence on the rack that has most of its replicas. */
    public record Dependence(String rack, Loss loss) {}

    private final Map<Integer, String> rackByBroker;
    private final int rackCount;

    /** @param rackByBroker empty text for a broker without a rack */
    public RackLayout(Map<Integer, String> rackByBroker) {
        this.rackByBroker = new HashMap<>(rackByBroker);
        this.rackByBroker.values().removeIf(String::isEmpty);
        this.rackCount = Set.copyOf(this.rackByBroker.values()).size();
    }

    /**
     * Empty if the loss of any rack does no more harm than that of one broker, or if the cluster has no second rack. A broker whose rack is
     * unknown shares it with no other.
     *
     * @param adding those of {@code assigned} that a reassignment is adding; they may have no records yet, and do not count
     */
    public Optional<Dependence> dependence(List<Integer> assigned, Collection<Integer> adding, long minIsr) {
        if (rackCount < 2) {
            return Optional.empty();
        }
        List<Integer> replicas =
                assigned.stream().filter(id -> !adding.contains(id)).toList();
        List<String> racks = replicas.stream()
                .filter(rackByBroker::containsKey)
                .map(id -> rackByBroker.getOrDefault(id, ""))
                .sorted()
                .toList();
        String fullest = racks.stream()
                .max(Comparator.comparingInt(rack -> Collections.frequency(racks, rack)))
                .orElse("");
        int remaining = replicas.size() - Collections.frequency(racks, fullest);
        if (remaining == 0 && replicas.size() > 1) {
            return Optional.of(new Dependence(fullest, Loss.RECORDS));
        }
        return remaining < minIsr && minIsr < replicas.size()
                ? Optional.of(new Dependence(fullest, Loss.WRITES))
                : Optional.empty();
    }
}
