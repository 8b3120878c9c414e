package io.odradek.tools.mirror.read;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** Lists the groups of the source or target cluster and reads their committed offsets. */
public record ClusterGroups(MirrorCluster side) {
    private static final String LIST = "list groups";

    /** The groups that can have committed offsets. */
    @SuppressWarnings({"deprecation", "removal"}) // The 3.9 client has no other API for this.
    public List<String> names() {
        if (LegacyClientLauncher.isOldClient()) {
            return side.await(LIST, side.admin().listConsumerGroups().all()).stream()
                    .map(group -> group.groupId())
                    .toList();
        }
        return listed(
                group -> !group.protocol().equals("share") && !group.protocol().equals("connect"));
    }

    public List<String> shareGroups() {
        return LegacyClientLauncher.isOldClient()
                ? List.of()
                : listed(group -> group.protocol().equals("share"));
    }

    /** The Connect and MirrorMaker groups that have workers; empty if the brokers do not report group states. */
    public Optional<List<String>> workers() {
        return LegacyClientLauncher.isOldClient()
                        || !listed(group -> group.groupState().isEmpty()).isEmpty()
                ? Optional.empty()
                : Optional.of(listed(group -> group.protocol().equals("connect") && isAlive(group)));
    }

    /** Those of {@code groups} that have members. */
    public Set<String> running(Collection<String> groups) {
        var running = new TreeSet<String>();
        var toDescribe = new TreeSet<>(names());
        if (!LegacyClientLauncher.isOldClient()) {
            running.addAll(listed(ClusterGroups::isAlive));
            toDescribe.retainAll(listed(group -> group.groupState().isEmpty()));
        }
        toDescribe.retainAll(groups);
        side.await(
                        "describe groups",
                        side.admin().describeConsumerGroups(toDescribe).all())
                .forEach((name, group) -> {
                    if (!group.members().isEmpty()) {
                        running.add(name);
                    }
                });
        running.retainAll(groups);
        return running;
    }

    /** For each partition, the groups that have committed an offset for it. */
    public Map<TopicPartition, Map<String, OffsetAndMetadata>> committedOffsets(Collection<String> groups) {
        var committed = new HashMap<TopicPartition, Map<String, OffsetAndMetadata>>();
        for (String group : groups) {
            side.await(
                            "read the offsets of group " + group,
                            side.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                    .forEach((partition, offset) -> {
                        if (offset != null) {
                            committed
                                    .computeIfAbsent(partition, _ -> new TreeMap<>())
                                    .put(group, offset);
                        }
                    });
        }
        return committed;
    }

    private List<String> listed(Predicate<GroupListing> filter) {
        return side.await(LIST, side.admin().listGroups().all()).stream()
                .filter(filter)
                .map(GroupListing::groupId)
                .sorted()
                .toList();
    }

    private static boolean isAlive(GroupListing group) {
        return group.groupState()
                .filter(state -> state != GroupState.EMPTY && state != GroupState.DEAD)
                .isPresent();
    }
}
