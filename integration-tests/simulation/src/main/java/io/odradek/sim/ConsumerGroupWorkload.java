package io.odradek.sim;

import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.GroupAuditor;
import io.odradek.sim.client.GroupEvent.Protocol;
import io.odradek.sim.client.GroupMember;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** The consumer groups of a run, and the state that they must reach once the faults stop. */
final class ConsumerGroupWorkload {
    private final List<SimPartition> partitions;
    private final Map<String, GroupAuditor> auditors = new HashMap<>();
    private final List<GroupMember> members = new ArrayList<>();

    ConsumerGroupWorkload(
            ClusterSwarm.GroupLoad load,
            List<SimPartition> partitions,
            ClientHistory history,
            Supplier<SimClient> clients,
            SplittableRandom random) {
        this.partitions = partitions;
        List<String> topics =
                partitions.stream().map(SimPartition::topic).distinct().toList();
        for (int g = 0; g < load.groups(); g++) {
            String group = "g" + g;
            Protocol protocol = random.nextBoolean() ? Protocol.CLASSIC : Protocol.CONSUMER;
            auditors.put(group, new GroupAuditor(clients.get(), group, partitions, history));
            for (int m = 0; m < load.members(); m++) {
                members.add(new GroupMember(
                        group,
                        m,
                        random.nextDouble() < load.staticFraction(),
                        protocol,
                        topics,
                        load.lifeMsMax(),
                        history,
                        clients));
            }
        }
    }

    void begin() {
        members.forEach(GroupMember::begin);
        auditors.values().forEach(GroupAuditor::begin);
    }

    /** Stops members from leaving or crashing. */
    void settle() {
        members.forEach(GroupMember::settle);
    }

    /**
     * Describes each partition that lacks exactly one owner or is not committed up to its end; empty if there is none.
     */
    String describePending(Map<SimPartition, Long> ends) {
        StringBuilder text = new StringBuilder();
        auditors.forEach((group, auditor) -> {
            int before = text.length();
            for (SimPartition partition : partitions) {
                List<GroupMember> owners = members.stream()
                        .filter(m -> m.group().equals(group))
                        .filter(m -> m.owned().contains(partition))
                        .toList();
                Long committed = auditor.latest().get(partition);
                long end = ends.getOrDefault(partition, 0L);
                if (owners.size() != 1 || (end > 0 && !Long.valueOf(end).equals(committed))) {
                    text.append("group %s, %s: %d owners, committed %s of %d; "
                            .formatted(group, partition, owners.size(), committed, end));
                }
            }
            if (text.length() > before) {
                members.stream()
                        .filter(m -> m.group().equals(group))
                        .forEach(m -> text.append(m).append("; "));
            }
        });
        return text.toString();
    }
}
