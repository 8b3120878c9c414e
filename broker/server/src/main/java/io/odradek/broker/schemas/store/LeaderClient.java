package io.odradek.broker.schemas.store;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AppendSchemasRequest;
import io.odradek.wire.message.AppendSchemasResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader of {@code _schemas}, each at most once. Responses arrive in order on a connection, and
 * appends and fetches wait at the leader, so each kind of request has its own. Confined to the log's event loop.
 */
final class LeaderClient {
    /** How long the leader holds a fetch that finds no records. */
    static final int FETCH_WAIT_MS = 1000;

    /** The first version of Fetch that identifies the topic by its id. */
    private static final short VERSION = 13;

    private static final int APPEND_TIMEOUT_MS = 2000;
    private static final int FETCH_BYTES = 1 << 20;
    private static final byte READ_COMMITTED = 1;

    /** The partition's leader according to this node's metadata. */
    record Leader(UUID topicId, int broker, int epoch) {
        SchemaLogException failure(short errorCode, @Nullable String message) {
            return SchemaLogException.retriable(describe(errorCode, message));
        }

        String describe(short errorCode, @Nullable String message) {
            ErrorCode error = ErrorCode.forCode(errorCode);
            String hint = switch (error) {
                case INVALID_REQUIRED_ACKS -> "; it may run a release without the schema registry";
                case TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
                    "; it does not recognize this broker, or runs a release without the schema registry";
                default -> message == null ? "" : " (" + message + ")";
            };
            return "its leader, broker " + broker + ", returned " + error + hint;
        }
    }

    private final InterBrokerRequestSender appends;
    private final InterBrokerRequestSender ends;
    private final InterBrokerRequestSender fetches;

    LeaderClient(Shard loop, PeerTransport peers, MetadataView metadata, String listener) {
        IntFunction<Optional<InterBrokerRequestSender.Address>> addresses =
                id -> InterBrokerRequestSender.Address.of(metadata.current(), id, listener);
        appends = new InterBrokerRequestSender(loop, peers, addresses);
        ends = new InterBrokerRequestSender(loop, peers, addresses);
        fetches = new InterBrokerRequestSender(loop, peers, addresses);
    }

    /** Appends the batch if its base offset is the log end offset. */
    CompletableFuture<AppendSchemasResponse> append(Leader leader, ByteBuffer batch) {
        return produce(appends, leader, new ByteRecords(batch));
    }

    /** The response's offset is the committed end. */
    CompletableFuture<AppendSchemasResponse> committedEnd(Leader leader) {
        return produce(ends, leader, null);
    }

    private CompletableFuture<AppendSchemasResponse> produce(
            InterBrokerRequestSender sender, Leader leader, @Nullable ByteRecords records) {
        var request = new AppendSchemasRequest(leader.topicId(), APPEND_TIMEOUT_MS, records);
        return call(sender, leader, request, (short) 0, AppendSchemasResponse.class::cast);
    }

    /** The result's records are {@link ByteRecords} on the heap, or null. */
    CompletableFuture<PartitionData> fetch(Leader leader, LogPosition position, int bytesMax) {
        FetchPartition partition = FetchPartition.builder()
                .currentLeaderEpoch(leader.epoch())
                .fetchOffset(position.offset())
                .lastFetchedEpoch(position.lastEpoch())
                .partitionMaxBytes(FETCH_BYTES)
                .build();
        FetchRequest request = FetchRequest.builder()
                .maxWaitMs(FETCH_WAIT_MS)
                .minBytes(1)
                .maxBytes(FETCH_BYTES)
                .isolationLevel(READ_COMMITTED)
                .topics(List.of(new FetchTopic("", leader.topicId(), List.of(partition))))
                .build();
        return call(fetches, leader, request, VERSION, response -> {
            FetchResponse fetched = (FetchResponse) response;
            if (fetched.responses().isEmpty()) {
                throw leader.failure(fetched.errorCode(), null);
            }
            return onHeap(fetched.responses().getFirst().partitions().getFirst(), position, bytesMax);
        });
    }

    /** A response's buffer is released when the callback returns. */
    private static PartitionData onHeap(PartitionData data, LogPosition position, int bytesMax) {
        if (data.records() == null) {
            return data;
        }
        int size = data.records().sizeInBytes();
        if (size > bytesMax) {
            throw SchemaBatches.unreadable(
                    position.offset(), "its " + size + " bytes are too many for this node's heap");
        }
        ByteBuffer copy = ByteBuffer.allocate(size);
        data.records().copyTo(copy);
        return data.toBuilder().records(new ByteRecords(copy.flip())).build();
    }

    private static <T> CompletableFuture<T> call(
            InterBrokerRequestSender sender,
            Leader leader,
            Request request,
            short version,
            Function<Response, T> extract) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        CompletableFuture<T> result = response.thenApply(extract);
        sender.call(leader.broker(), request, version, received -> {
            if (received == null) {
                response.completeExceptionally(
                        SchemaLogException.retriable("its leader, broker " + leader.broker() + ", did not respond"));
            } else {
                response.complete(received);
            }
        });
        return result;
    }

    /** Fails the requests in flight. Later requests connect again. */
    void disconnect() {
        appends.close();
        ends.close();
        fetches.close();
    }
}
