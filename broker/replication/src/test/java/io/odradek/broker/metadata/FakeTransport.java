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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A control transport whose other end is the test. */
public final class FakeTransport implements ControlTransport {
    /** One opened stream: the messages sent on it, and the sender's listener. */
    public static final class OpenedStream<Q, R> implements Stream<Q> {
        public final List<Q> sent = new ArrayList<>();
        public final StreamListener<R> listener;
        public boolean completed;
        public boolean cancelled;
        public boolean aborted;

        OpenedStream(StreamListener<R> listener) {
            this.listener = listener;
        }

        @Override
        public void send(Q message) {
            sent.add(message);
        }

        @Override
        public void complete() {
            completed = true;
        }

        @Override
        public void cancel() {
            cancelled = true;
        }

        @Override
        public void abortConnection() {
            aborted = true;
            cancel();
        }

        public Q last() {
            return sent.getLast();
        }
    }

    public final List<OpenedStream<SessionRequest, SessionResponse>> sessions = new ArrayList<>();
    public final List<OpenedStream<MetadataRequest, MetadataUpdate>> metadata = new ArrayList<>();
    public final List<ForwardRequest> forwarded = new ArrayList<>();
    public final List<CompletableFuture<ForwardResponse>> forwardResponses = new ArrayList<>();
    public final List<CompletableFuture<AllocateProducerIdsResponse>> idResponses = new ArrayList<>();
    public final List<AlterTieringRequest> tieringRequests = new ArrayList<>();
    public final List<CompletableFuture<AlterTieringResponse>> tieringResponses = new ArrayList<>();

    @Override
    public CompletableFuture<AlterPartitionResponse> alterPartition(AlterPartitionRequest request) {
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<AllocateProducerIdsResponse> allocateProducerIds(AllocateProducerIdsRequest request) {
        CompletableFuture<AllocateProducerIdsResponse> response = new CompletableFuture<>();
        idResponses.add(response);
        return response;
    }

    @Override
    public CompletableFuture<AlterTieringResponse> alterTiering(AlterTieringRequest request) {
        CompletableFuture<AlterTieringResponse> response = new CompletableFuture<>();
        tieringRequests.add(request);
        tieringResponses.add(response);
        return response;
    }

    @Override
    public CompletableFuture<ForwardResponse> forward(ForwardRequest request, long timeoutMs) {
        CompletableFuture<ForwardResponse> response = new CompletableFuture<>();
        forwarded.add(request);
        forwardResponses.add(response);
        return response;
    }

    @Override
    public Stream<SessionRequest> session(StreamListener<SessionResponse> listener) {
        OpenedStream<SessionRequest, SessionResponse> openedStream = new OpenedStream<>(listener);
        sessions.add(openedStream);
        return openedStream;
    }

    @Override
    public Optional<Stream<SessionRequest>> sessionWithAnotherController(StreamListener<SessionResponse> listener) {
        return Optional.of(session(listener));
    }

    @Override
    public Stream<MetadataRequest> metadata(MetadataRequest request, StreamListener<MetadataUpdate> listener) {
        OpenedStream<MetadataRequest, MetadataUpdate> openedStream = new OpenedStream<>(listener);
        openedStream.sent.add(request);
        metadata.add(openedStream);
        return openedStream;
    }

    @Override
    public void close() {}
}
