package io.odradek.tools.explain.facts;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The members and committed offsets of a consumer group at one moment. */
public record GroupFacts(String id, boolean rebalancing, List<Member> members, Map<TopicPartition, Long> committed) {

    public GroupFacts {
        members = List.copyOf(members);
        committed = Map.copyOf(committed);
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
}
