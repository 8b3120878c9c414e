package io.odradek.broker.replica.store;

import com.google.protobuf.UnsafeByteOperations;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.AssignReplicasToDirsRequest;
import io.odradek.wire.message.AssignReplicasToDirsRequest.DirectoryData;
import io.odradek.wire.message.AssignReplicasToDirsRequest.PartitionData;
import io.odradek.wire.message.AssignReplicasToDirsRequest.TopicData;
import io.odradek.wire.message.AssignReplicasToDirsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports replicas' log directories to the controller with AssignReplicasToDirs if the metadata differs (KIP-858), so
 * that a directory failure alone tells the controller which replicas are offline. One request is in flight at a time;
 * later changes are batched into the next. Confined to the control event loop.
 */
public final class LogDirAssignmentReporter {
    private static final Logger LOG = LoggerFactory.getLogger(LogDirAssignmentReporter.class);
    private static final long RETRY_NANOS = 200_000_000;
    private static final long TIMEOUT_MS = 10_000;
    private static final int MAX_PARTITIONS_PER_REQUEST = 2_000;

    private final ControlTransport transport;
    private final Shard control;
    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final Map<PartitionKey, UUID> actual = new HashMap<>();
    private final Map<PartitionKey, UUID> waiting = new LinkedHashMap<>();
    private boolean inFlight;
    private boolean closed;

    public LogDirAssignmentReporter(ControlTransport transport, Shard control, int brokerId, LongSupplier brokerEpoch) {
        this.transport = transport;
        this.control = control;
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
    }

    /**
     * Records that a replica is in {@code directory}.
     *
     * @param assigned its directory according to the metadata
     */
    void setActual(PartitionKey key, UUID directory, UUID assigned) {
        actual.put(key, directory);
        onAssignment(key, assigned);
    }

    /** Records a replica's directory according to the current metadata. */
    public void onAssignment(PartitionKey key, UUID assigned) {
        @Nullable UUID directory = actual.get(key);
        if (directory == null || directory.equals(assigned)) {
            waiting.remove(key);
        } else if (waiting.put(key, directory) == null) {
            // Deferred to the end of the event-loop iteration, because changes usually come in bulk.
            control.execute(this::sendNext);
        }
    }

    void forget(PartitionKey key) {
        actual.remove(key);
        waiting.remove(key);
    }

    public void close() {
        closed = true;
        waiting.clear();
    }

    private void sendNext() {
        if (inFlight || closed || waiting.isEmpty() || brokerEpoch.getAsLong() < 0) {
            return;
        }
        inFlight = true;
        Map<PartitionKey, UUID> batch = new LinkedHashMap<>();
        for (Map.Entry<PartitionKey, UUID> entry : waiting.entrySet()) {
            if (batch.size() == MAX_PARTITIONS_PER_REQUEST) {
                break;
            }
            batch.put(entry.getKey(), entry.getValue());
        }
        AssignReplicasToDirsRequest request = request(batch);
        short version = AssignReplicasToDirsRequest.MAX_VERSION;
        ByteBuffer body = ByteBuffer.allocate(request.size(version));
        request.write(new WireWriter(body), version);
        ForwardRequest forward = ForwardRequest.newBuilder()
                .setApiKey(ApiKey.ASSIGN_REPLICAS_TO_DIRS.id())
                .setApiVersion(version)
                .setBody(UnsafeByteOperations.unsafeWrap(body.flip()))
                .build();
        var _ = transport
                .forward(forward, TIMEOUT_MS)
                .whenComplete((forwarded, failure) -> control.execute(() -> onResponse(batch, forwarded, failure)));
    }

    private AssignReplicasToDirsRequest request(Map<PartitionKey, UUID> batch) {
        Map<UUID, Map<UUID, List<PartitionData>>> sorted = new LinkedHashMap<>();
        batch.forEach((key, directory) -> sorted.computeIfAbsent(directory, _ -> new LinkedHashMap<>())
                .computeIfAbsent(key.topicId(), _ -> new ArrayList<>())
                .add(new PartitionData(key.partition())));
        List<DirectoryData> directories = new ArrayList<>();
        sorted.forEach((directory, topics) -> {
            List<TopicData> list = new ArrayList<>();
            topics.forEach((id, partitions) -> list.add(new TopicData(id, partitions)));
            directories.add(new DirectoryData(directory, list));
        });
        return new AssignReplicasToDirsRequest(brokerId, brokerEpoch.getAsLong(), directories);
    }

    private void onResponse(
            Map<PartitionKey, UUID> batch, @Nullable ForwardResponse forwarded, @Nullable Throwable failure) {
        boolean accepted = failure == null && forwarded != null && forwarded.getErrorCode() == 0;
        if (accepted && forwarded != null) {
            WireReader in = new WireReader(forwarded.getBody().asReadOnlyByteBuffer());
            var response = AssignReplicasToDirsResponse.read(in, AssignReplicasToDirsRequest.MAX_VERSION);
            accepted = response.errorCode() == 0;
            if (!accepted) {
                LOG.info(
                        "The controller rejected the log directory assignments of {} replicas ({}); retrying.",
                        batch.size(),
                        ErrorCode.forCode(response.errorCode()));
            }
        }
        if (accepted) {
            // A partition that the controller rejected no longer exists there, which the metadata will show too.
            batch.forEach(waiting::remove);
            inFlight = false;
            sendNext();
            return;
        }
        var _ = control.schedule(
                () -> {
                    inFlight = false;
                    sendNext();
                },
                RETRY_NANOS);
    }
}
