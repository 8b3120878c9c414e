package io.odradek.sim.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Periodically fetches a group's committed offsets, as a non-member. */
public final class GroupAuditor {
    private static final long EVERY_NANOS = 500 * SimClient.MS;

    private final CoordinatorClient coordinatorClient;
    private final GroupOffsetClient offsets;
    private final List<SimPartition> partitions;
    private Map<SimPartition, Long> latest = new HashMap<>();

    public GroupAuditor(SimClient client, String group, List<SimPartition> partitions, ClientHistory history) {
        this.coordinatorClient = new CoordinatorClient(client, group);
        this.offsets = new GroupOffsetClient(coordinatorClient, history);
        this.partitions = partitions;
    }

    public void begin() {
        offsets.fetch(
                GroupOffsetClient.Sender.NON_MEMBER,
                partitions,
                found -> {
                    latest = found;
                    again();
                },
                reason -> again());
    }

    private void again() {
        coordinatorClient.client().after(EVERY_NANOS, this::begin);
    }

    /** The offsets of the last response; empty before the first. */
    public Map<SimPartition, Long> latest() {
        return latest;
    }
}
