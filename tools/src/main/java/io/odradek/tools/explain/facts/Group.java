package io.odradek.tools.explain.facts;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** A consumer group at one moment. */
public record Group(String id, boolean rebalancing, List<Member> members, Map<TopicPartition, Long> committed) {

    public Group {
        members = List.copyOf(members);
        committed = Map.copyOf(committed);
    }

    /**
     * @param revoking whether it still holds partitions that it was told to give up (KIP-848)
     */
    public record Member(String id, String client, String host, Set<TopicPartition> assigned, boolean revoking) {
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

    /** What it reads or has read. */
    public Set<TopicPartition> partitions() {
        Set<TopicPartition> all = new HashSet<>(committed.keySet());
        members.forEach(member -> all.addAll(member.assigned));
        return all;
    }
}
