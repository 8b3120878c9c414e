package io.odradek.broker.coordinator.group.consumer.assignor;

import static java.util.Objects.requireNonNull;

import io.odradek.broker.coordinator.group.consumer.assignor.GroupSpec.MemberSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The uniform assignment for members with different subscriptions. Each member keeps its partitions, and the rest go to
 * the least loaded subscriber. Then partitions move one at a time between subscribers of their topic until no move
 * would close a gap of two or more. Each move reduces the sum of squared loads, so the loop terminates.
 */
final class HeterogeneousAssignmentBuilder {
    private static final int UNASSIGNED = -1;

    private static final class Topic {
        final UUID id;
        final List<Integer> subscribers = new ArrayList<>();
        final int[] owners;

        Topic(UUID id, int partitions) {
            this.id = id;
            this.owners = new int[partitions];
            Arrays.fill(owners, UNASSIGNED);
        }
    }

    private final GroupSpec group;
    private final int[] loads;
    private final Map<UUID, Topic> topics = new TreeMap<>();

    HeterogeneousAssignmentBuilder(GroupSpec group) {
        this.group = group;
        this.loads = new int[group.members().size()];
    }

    Map<String, PartitionSet> assign() {
        for (int i = 0; i < loads.length; i++) {
            for (UUID id : group.members().get(i).topics()) {
                topics.computeIfAbsent(id, this::unowned).subscribers.add(i);
            }
        }
        for (int i = 0; i < loads.length; i++) {
            keep(i);
        }
        List<Topic> fewestReadersFirst = new ArrayList<>(topics.values());
        fewestReadersFirst.sort(Comparator.comparingInt(t -> t.subscribers.size()));
        fewestReadersFirst.forEach(this::assignUnowned);
        boolean moved = true;
        while (moved) {
            moved = false;
            for (Topic topic : fewestReadersFirst) {
                moved |= balance(topic);
            }
        }
        return result();
    }

    private Topic unowned(UUID id) {
        return new Topic(id, group.partitionCounts().getOrDefault(id, 0));
    }

    private void keep(int member) {
        MemberSpec memberSpec = group.members().get(member);
        memberSpec.current().forEach((id, partition) -> {
            if (memberSpec.topics().contains(id) && group.exists(id, partition)) {
                int[] owners = requireNonNull(topics.get(id)).owners;
                if (owners[partition] == UNASSIGNED) {
                    owners[partition] = member;
                    loads[member]++;
                }
            }
        });
    }

    private void assignUnowned(Topic topic) {
        for (int partition = 0; partition < topic.owners.length; partition++) {
            if (topic.owners[partition] == UNASSIGNED) {
                int member = leastLoaded(topic);
                topic.owners[partition] = member;
                loads[member]++;
            }
        }
    }

    private boolean balance(Topic topic) {
        boolean moved = false;
        while (true) {
            int to = leastLoaded(topic);
            int partition = partitionOfMostLoaded(topic);
            if (partition < 0 || loads[topic.owners[partition]] - loads[to] < 2) {
                return moved;
            }
            loads[topic.owners[partition]]--;
            loads[to]++;
            topic.owners[partition] = to;
            moved = true;
        }
    }

    private int leastLoaded(Topic topic) {
        int least = topic.subscribers.getFirst();
        for (int member : topic.subscribers) {
            if (loads[member] < loads[least]) {
                least = member;
            }
        }
        return least;
    }

    private int partitionOfMostLoaded(Topic topic) {
        int most = -1;
        for (int partition = 0; partition < topic.owners.length; partition++) {
            if (most < 0 || loads[topic.owners[partition]] > loads[topic.owners[most]]) {
                most = partition;
            }
        }
        return most;
    }

    private Map<String, PartitionSet> result() {
        PartitionSet.Builder[] shares = new PartitionSet.Builder[loads.length];
        Arrays.setAll(shares, i -> PartitionSet.builder());
        for (Topic topic : topics.values()) {
            for (int partition = 0; partition < topic.owners.length; partition++) {
                shares[topic.owners[partition]].add(topic.id, partition);
            }
        }
        Map<String, PartitionSet> result = new LinkedHashMap<>();
        for (int i = 0; i < shares.length; i++) {
            result.put(group.members().get(i).memberId(), shares[i].build());
        }
        return result;
    }
}
