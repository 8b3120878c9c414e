package io.odradek.tools.explain.facts;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The members and committed offsets of a group at one moment.
 *
 * @param committed for a share group, its start offsets
 * @param notReady whether a streams group waits for its topics
 * @param missingTopics the topics that it needs and that do not exist: the source topics of a streams group that is not
 *     ready, or a share group's dead-letter topic
 */
public record GroupFacts(
        String id,
        Type type,
        boolean rebalancing,
        List<Member> members,
        Map<TopicPartition, Long> committed,
        boolean notReady,
        List<String> missingTopics) {

    public enum Type {
        CONSUMER("consumer-groups"),
        SHARE("share-groups"),
        STREAMS("streams-groups");

        private final String tool;

        Type(String tool) {
            this.tool = tool;
        }

        /** The {@code TOOL} in {@code kafka-TOOL.sh} that manages such groups. */
        public String tool() {
            return tool;
        }
    }

    public GroupFacts {
        members = List.copyOf(members);
        committed = Map.copyOf(committed);
        missingTopics = List.copyOf(missingTopics);
    }

    /** A consumer group. */
    public GroupFacts(String id, boolean rebalancing, List<Member> members, Map<TopicPartition, Long> committed) {
        this(id, Type.CONSUMER, rebalancing, members, committed, false, List.of());
    }

    /**
     * @param behind whether the member has yet to receive the group's newest assignment, or to revoke the
     *     partitions that it loses (KIP-848)
     */
    public record Member(String id, String client, String host, Set<TopicPartition> assigned, boolean behind) {
        public Member {
            assigned = Set.copyOf(assigned);
        }

        @Override
        public String toString() {
            return client + " at " + host;
        }
    }

    public Optional<Member> owner(TopicPartition partition) {
        return members.stream()
                .filter(member -> member.assigned.contains(partition))
                .findFirst();
    }

    /** The partitions that the group is assigned or has committed offsets for. */
    public Set<TopicPartition> partitions() {
        Set<TopicPartition> all = new HashSet<>(committed.keySet());
        members.forEach(member -> all.addAll(member.assigned));
        return all;
    }

    /** The topics that the group is known to use or to need. */
    public Set<String> topics() {
        Set<String> all = new HashSet<>(missingTopics);
        partitions().forEach(partition -> all.add(partition.topic()));
        return all;
    }
}
