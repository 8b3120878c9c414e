package io.odradek.sim.client;

import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Periodically fetches the share group's start offsets. */
public final class ShareGroupAuditor {
    private static final int VERSION = 1;

    private final CoordinatorClient coordinatorClient;
    private final ClientHistory history;
    private final List<Integer> partitions;
    private final Map<SimPartition, Long> starts = new HashMap<>();

    public ShareGroupAuditor(SimClient client, ClientHistory history, List<SimPartition> partitions) {
        this.coordinatorClient = new CoordinatorClient(client, ShareGroupPlan.GROUP);
        this.history = history;
        this.partitions = partitions.stream().map(SimPartition::partition).toList();
    }

    /** The latest start offset received. */
    public long start(SimPartition at) {
        return starts.getOrDefault(at, 0L);
    }

    public void poll() {
        var topic = new DescribeShareGroupOffsetsRequestTopic(ShareGroupPlan.TOPIC, partitions);
        var group = new DescribeShareGroupOffsetsRequestGroup(ShareGroupPlan.GROUP, List.of(topic));
        coordinatorClient.request(
                new DescribeShareGroupOffsetsRequest(List.of(group)),
                VERSION,
                3_000,
                response -> onResponse((DescribeShareGroupOffsetsResponse) response),
                _ -> coordinatorClient.afterBackoff(this::poll));
    }

    private void onResponse(DescribeShareGroupOffsetsResponse response) {
        SimClient client = coordinatorClient.client();
        var group = response.groups().getFirst();
        if (group.errorCode() != ErrorCode.NONE.code()) {
            coordinatorClient.markUnknown();
        }
        group.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(part -> part.errorCode() == ErrorCode.NONE.code() && part.startOffset() >= 0)
                .forEach(part -> {
                    SimPartition at = new SimPartition(ShareGroupPlan.TOPIC, part.partitionIndex());
                    starts.put(at, part.startOffset());
                    history.onShareEvent(new ShareEvent.StartOffsetSeen(
                            new RecordPosition(at, part.startOffset()), client.nowNanos()));
                });
        client.after(500 * SimClient.MS, this::poll);
    }
}
