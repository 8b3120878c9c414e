package io.odradek.broker.replica.partition;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.replica.rules.AlterIsrResult;
import io.odradek.broker.replica.rules.IsrProposal;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.Uuids;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AlterPartitionItem;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.AlterPartitionResult;
import io.odradek.wire.control.IsrMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends leaders' ISR change proposals to the controller as AlterPartition requests. One request is in flight at a time,
 * and proposals made meanwhile are batched into the next. Confined to the control event loop.
 */
public final class AlterPartitionManager {
    private static final Logger LOG = LoggerFactory.getLogger(AlterPartitionManager.class);
    private static final long RETRY_NANOS = 50_000_000;
    private static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

    private record Pending(IsrProposal proposal, Consumer<AlterIsrResult> callback) {}

    private final ControlTransport transport;
    private final Shard control;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final Map<PartitionKey, Pending> waiting = new LinkedHashMap<>();
    private boolean inFlight;
    private boolean closed;

    public AlterPartitionManager(ControlTransport transport, Shard control, int brokerId, LongSupplier brokerEpoch) {
        this.transport = transport;
        this.control = control;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
    }

    /** May be called from any event loop. A newer proposal for a partition replaces an unsent one. */
    void propose(PartitionKey key, IsrProposal proposal, Consumer<AlterIsrResult> callback) {
        control.execute(() -> {
            waiting.remove(key);
            waiting.put(key, new Pending(proposal, callback));
            sendNext();
        });
    }

    public void close() {
        closed = true;
        waiting.clear();
    }

    private void sendNext() {
        if (inFlight || closed || waiting.isEmpty()) {
            return;
        }
        inFlight = true;
        Map<PartitionKey, Pending> batch = new HashMap<>();
        AlterPartitionRequest.Builder request =
                AlterPartitionRequest.newBuilder().setBrokerId(brokerId).setBrokerEpoch(brokerEpoch.getAsLong());
        var entries = waiting.entrySet().iterator();
        while (entries.hasNext() && batch.size() < MAX_PARTITIONS_PER_REQUEST) {
            var entry = entries.next();
            entries.remove();
            batch.put(entry.getKey(), entry.getValue());
            request.addPartitions(item(entry.getKey(), entry.getValue().proposal));
        }
        var _ = transport
                .alterPartition(request.build())
                .whenComplete((response, failure) -> control.execute(() -> onResponse(batch, response, failure)));
    }

    private static AlterPartitionItem item(PartitionKey key, IsrProposal proposal) {
        AlterPartitionItem.Builder item = AlterPartitionItem.newBuilder()
                .setTopicId(Uuids.toProto(key.topicId()))
                .setPartition(key.partition())
                .setLeaderEpoch(proposal.leaderEpoch())
                .setPartitionEpoch(proposal.partitionEpoch())
                .setDeletedBefore(proposal.deletedBefore());
        for (IsrProposal.Member member : proposal.members()) {
            item.addNewIsr(IsrMember.newBuilder().setBrokerId(member.brokerId()).setBrokerEpoch(member.brokerEpoch()));
        }
        return item.build();
    }

    private void onResponse(
            Map<PartitionKey, Pending> batch, @Nullable AlterPartitionResponse response, @Nullable Throwable failure) {
        if (failure != null || response == null) {
            // The request may have taken effect; the partition epoch makes a retry harmless.
            LOG.debug("Failed to send {} ISR changes to the controller; retrying.", batch.size(), failure);
            batch.forEach(waiting::putIfAbsent);
            control.schedule(
                    () -> {
                        inFlight = false;
                        sendNext();
                    },
                    RETRY_NANOS);
            return;
        }
        inFlight = false;
        if (response.getErrorCode() != 0) {
            LOG.warn(
                    "The controller rejected {} ISR changes: {}.",
                    batch.size(),
                    ErrorCode.forCode(response.getErrorCode()));
            batch.values().forEach(p -> p.callback.accept(new AlterIsrResult.Rejected(p.proposal)));
        } else {
            for (AlterPartitionResult result : response.getPartitionsList()) {
                PartitionKey key = new PartitionKey(Uuids.fromProto(result.getTopicId()), result.getPartition());
                @Nullable Pending pending = batch.remove(key);
                if (pending != null) {
                    pending.callback.accept(toResult(key, pending.proposal, result));
                }
            }
            List<Pending> missing = new ArrayList<>(batch.values());
            missing.forEach(p -> p.callback.accept(new AlterIsrResult.Rejected(p.proposal)));
        }
        sendNext();
    }

    private static AlterIsrResult toResult(PartitionKey key, IsrProposal proposal, AlterPartitionResult result) {
        ErrorCode error = ErrorCode.forCode(result.getErrorCode());
        return switch (error) {
            case NONE ->
                new AlterIsrResult.Accepted(
                        proposal,
                        List.copyOf(result.getIsrList()),
                        result.getPartitionEpoch(),
                        result.getHasEligibleReplicas());
            case INVALID_UPDATE_VERSION,
                    NEW_LEADER_ELECTED,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_TOPIC_ID,
                    UNKNOWN_TOPIC_OR_PARTITION -> new AlterIsrResult.Superseded(proposal);
            default -> {
                LOG.info("The controller rejected the ISR change {} for {}: {}.", proposal, key, error);
                yield new AlterIsrResult.Rejected(proposal);
            }
        };
    }
}
