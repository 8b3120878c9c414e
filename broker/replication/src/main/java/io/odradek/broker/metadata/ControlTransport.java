package io.odradek.broker.metadata;

import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.AllocateProducerIdsResponse;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The broker's transport to the active controller: gRPC in production, a simulated network in tests. It finds the
 * active controller and follows failovers. Callers of the unary methods never see a NotController response; the request
 * is retried, at other controllers too, until it succeeds or times out. A request with an id
 * ({@link RequestIdGenerator}) takes effect once, however often it is retried.
 *
 * <p>Thread-safe. Futures complete and stream callbacks run on the control event loop. A future fails with
 * {@link ControllerUnavailableException} if no active controller responded in time; the request may still have taken
 * effect.
 */
public interface ControlTransport extends AutoCloseable {

    CompletableFuture<AlterPartitionResponse> alterPartition(AlterPartitionRequest request);

    CompletableFuture<AllocateProducerIdsResponse> allocateProducerIds(AllocateProducerIdsRequest request);

    CompletableFuture<AlterTieringResponse> alterTiering(AlterTieringRequest request);

    /**
     * @param timeoutMs how long to keep retrying
     */
    CompletableFuture<ForwardResponse> forward(ForwardRequest request, long timeoutMs);

    /** Opens a session stream to the presumed active controller. */
    Stream<SessionRequest> session(StreamListener<SessionResponse> listener);

    /**
     * Like {@link #session}, but to another controller than the unresponsive one that holds the session, in rotation;
     * empty if there is no other. The first to send anything but NotController becomes the presumed active controller.
     */
    Optional<Stream<SessionRequest>> sessionWithAnotherController(StreamListener<SessionResponse> listener);

    /** Opens a metadata stream to the presumed active controller. */
    Stream<MetadataRequest> metadata(MetadataRequest request, StreamListener<MetadataUpdate> listener);

    @Override
    void close();

    /** The caller's end of a stream. */
    interface Stream<T> {
        void send(T message);

        /** Closes the stream gracefully: messages sent earlier still arrive. */
        void complete();

        /** Cancels the stream; no further messages are delivered. */
        void cancel();

        /** Cancels the stream and all other in-flight calls to the same, unresponsive controller. */
        void abortConnection();
    }

    /** Receives the messages of a stream. */
    interface StreamListener<T> {
        /** Called for each message. A NotController response is not delivered; it ends the stream. */
        void onMessage(T message);

        /** The stream has ended; open another after a short backoff. {@code reason} is for logging. */
        void onEnded(String reason);
    }
}
