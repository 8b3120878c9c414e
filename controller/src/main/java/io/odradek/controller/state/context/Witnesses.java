package io.odradek.controller.state.context;

import io.odradek.controller.image.BrokerImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which brokers probe which others for the controller, and what they have found. Not replicated; confined to its owner.
 *
 * <p>A broker that the controller misses gets a few witnesses in different racks. A broker that is about to regain leaderships is a
 * <i>newcomer</i>: every witness must reach it once, because its followers may not resolve its address yet.
 */
public final class Witnesses {
    private static final int PER_ABSENT_BROKER = 3;

    /** How many newcomers are probed at a time, not counting those that a witness has failed to reach. */
    private static final int NEWCOMERS_MAX = 3;

    /** What the witnesses of one broker report together. */
    enum Testimony {
        /** None has a result. */
        NONE,
        /** All that have a result reach it. */
        REACHED,
        /** One does not reach it, and another does or has no result. */
        DISPUTED,
        /** None reaches it. */
        UNREACHABLE
    }

    private enum Result {
        PENDING,
        REACHED,
        FAILED
    }

    /** The results by probed broker and then by witness. */
    private SortedMap<Integer, Map<Integer, Result>> absent = new TreeMap<>();

    private SortedMap<Integer, Map<Integer, Result>> newcomers = new TreeMap<>();
    private Set<Integer> unconfirmed = Set.of();

    /**
     * Replaces the assignment, and keeps the results that still apply.
     *
     * @param available the brokers that can be witnesses, sorted by id
     * @return those of {@code newcomerIds} that every witness has reached
     */
    Set<Integer> assign(List<BrokerImage> available, Collection<Integer> absentIds, Collection<Integer> newcomerIds) {
        SortedMap<Integer, Map<Integer, Result>> nextAbsent = new TreeMap<>();
        absentIds.forEach(id -> nextAbsent.put(id, carryOver(absent, id, choose(available, id))));
        absent = nextAbsent;

        SortedMap<Integer, Map<Integer, Result>> nextNewcomers = new TreeMap<>();
        Set<Integer> confirmed = new HashSet<>();
        int probing = 0;
        for (int id : newcomerIds) {
            Map<Integer, Result> results = carryOver(newcomers, id, available);
            if (results.values().stream().allMatch(Result.REACHED::equals)) {
                confirmed.add(id);
            } else if (results.containsValue(Result.FAILED) || probing++ < NEWCOMERS_MAX) {
                nextNewcomers.put(id, results);
            }
        }
        newcomers = nextNewcomers;
        unconfirmed = new HashSet<>(newcomerIds);
        unconfirmed.removeAll(confirmed);
        return confirmed;
    }

    /** One of each rack first. The start depends on the probed broker, which spreads the work. */
    private static List<BrokerImage> choose(List<BrokerImage> available, int probed) {
        List<BrokerImage> rotated = new ArrayList<>(available);
        Collections.rotate(rotated, probed);
        Set<String> racks = new HashSet<>();
        List<BrokerImage> chosen = new ArrayList<>();
        List<BrokerImage> others = new ArrayList<>();
        rotated.forEach(witness -> (racks.add(witness.rack()) ? chosen : others).add(witness));
        chosen.addAll(others);
        return chosen.subList(0, Math.min(PER_ABSENT_BROKER, chosen.size()));
    }

    private static Map<Integer, Result> carryOver(
            Map<Integer, Map<Integer, Result>> before, int probed, List<BrokerImage> witnesses) {
        Map<Integer, Result> known = before.getOrDefault(probed, Map.of());
        Map<Integer, Result> results = new TreeMap<>();
        witnesses.forEach(witness -> results.put(witness.id(), known.getOrDefault(witness.id(), Result.PENDING)));
        results.remove(probed);
        return results;
    }

    /** The brokers that {@code witness} must probe. */
    public List<Integer> tasksOf(int witness) {
        List<Integer> tasks = new ArrayList<>();
        absent.forEach((id, results) -> {
            if (results.containsKey(witness)) {
                tasks.add(id);
            }
        });
        newcomers.forEach((id, results) -> {
            if (results.getOrDefault(witness, Result.REACHED) != Result.REACHED) {
                tasks.add(id);
            }
        });
        return tasks;
    }

    /** Records the results in a heartbeat; those that were not asked for are ignored. */
    public void receive(int witness, Map<Integer, Boolean> reached) {
        reached.forEach((id, success) -> {
            Map<Integer, Result> results = absent.containsKey(id) ? absent.get(id) : newcomers.get(id);
            if (results != null) {
                results.replace(witness, success ? Result.REACHED : Result.FAILED);
            }
        });
    }

    Testimony about(int absentBroker) {
        Collection<Result> results = absent.getOrDefault(absentBroker, Map.of()).values();
        if (!results.contains(Result.FAILED)) {
            return results.contains(Result.REACHED) ? Testimony.REACHED : Testimony.NONE;
        }
        return results.stream().allMatch(Result.FAILED::equals) ? Testimony.UNREACHABLE : Testimony.DISPUTED;
    }

    /** Whether the controller misses that broker, but its witnesses reach it. */
    public boolean vouchFor(int brokerId) {
        return about(brokerId) == Testimony.REACHED;
    }

    /** Whether the controller misses that broker, or it is a newcomer that some witness has not reached yet. */
    public boolean isInDoubt(int brokerId) {
        return absent.containsKey(brokerId) || unconfirmed.contains(brokerId);
    }
}
