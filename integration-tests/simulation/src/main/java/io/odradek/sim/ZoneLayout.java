package io.odradek.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a simulated cluster, and their racks.
 *
 * @param brokers their ids count from 1, except in the second of two clusters
 * @param controllers a dedicated one has an id above 50
 * @param rackByNode empty for a cluster without racks
 */
record ZoneLayout(List<Integer> brokers, List<Integer> controllers, Map<Integer, String> rackByNode) {
    private static final int DEDICATED = 50;
    private static final List<String> RACKS = List.of("a", "b", "c");

    static ZoneLayout withoutRacks(int brokers, boolean dedicated) {
        return new ZoneLayout(
                IntStream.rangeClosed(1, brokers).boxed().toList(),
                IntStream.rangeClosed(1, brokers == 1 ? 1 : 3)
                        .mapToObj(id -> dedicated ? DEDICATED + id : id)
                        .toList(),
                Map.of());
    }

    /** Three nodes that are both broker and controller, with any ids. */
    static ZoneLayout oneRackEach(List<Integer> nodes, boolean hasRacks) {
        Map<Integer, String> racks = new HashMap<>();
        for (int i = 0; hasRacks && i < nodes.size(); i++) {
            racks.put(nodes.get(i), RACKS.get(i));
        }
        return new ZoneLayout(nodes, nodes, Map.copyOf(racks));
    }

    /** Three zones of 1 to 4 brokers each, or two sites of 2 to 6. */
    static ZoneLayout draw(RandomGenerator random) {
        boolean dedicated = random.nextBoolean();
        return random.nextInt(3) == 0
                ? of(dedicated, random.nextInt(2, 7), random.nextInt(2, 7), 0)
                : of(dedicated, random.nextInt(1, 5), random.nextInt(1, 5), random.nextInt(1, 5));
    }

    /**
     * Each of the racks a, b and c has one controller. One without brokers is a tie-breaker, and always dedicated.
     *
     * @param sizes the brokers of each rack; they get their ids in rotation
     */
    static ZoneLayout of(boolean dedicated, int... sizes) {
        Map<Integer, String> racks = new HashMap<>();
        List<Integer> brokers = new ArrayList<>();
        for (int round = 0; round < IntStream.of(sizes).max().orElseThrow(); round++) {
            for (int rack = 0; rack < sizes.length; rack++) {
                if (round < sizes[rack]) {
                    brokers.add(brokers.size() + 1);
                    racks.put(brokers.size(), RACKS.get(rack));
                }
            }
        }
        List<Integer> controllers = new ArrayList<>();
        for (int rack = 0; rack < sizes.length; rack++) {
            controllers.add((dedicated || sizes[rack] == 0 ? DEDICATED : 0) + rack + 1);
            racks.put(controllers.getLast(), RACKS.get(rack));
        }
        return new ZoneLayout(List.copyOf(brokers), List.copyOf(controllers), Map.copyOf(racks));
    }

    /** The brokers first. */
    List<Integer> nodes() {
        return Stream.concat(brokers.stream(), controllers.stream()).distinct().toList();
    }

    boolean hasRacks() {
        return !rackByNode.isEmpty();
    }

    /** Empty text in a cluster without racks. */
    String rackOf(int node) {
        return rackByNode.getOrDefault(node, "");
    }

    /** The racks that have brokers. */
    List<String> racks() {
        return brokers.stream().map(this::rackOf).distinct().sorted().toList();
    }

    List<Integer> nodesIn(String rack) {
        return nodes().stream().filter(id -> rackOf(id).equals(rack)).toList();
    }

    /** The configs that place a node in its rack, and let consumers read there. */
    Map<String, String> properties(int node) {
        return hasRacks()
                ? Map.of(
                        "broker.rack",
                        rackOf(node),
                        "replica.selector.class",
                        "org.apache.kafka.common.replica.RackAwareReplicaSelector")
                : Map.of();
    }

    @Override
    public String toString() {
        return RACKS.stream().map(rack -> rack + nodesIn(rack)).toList() + ", controllers " + controllers;
    }
}
