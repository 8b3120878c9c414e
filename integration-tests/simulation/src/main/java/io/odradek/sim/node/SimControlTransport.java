package io.odradek.sim.node;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.ControllerUnavailableException;
import io.odradek.broker.metadata.NotControllerErrors;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.log.shard.Shard;
import io.odradek.raft.sim.SimProcess;
import io.odradek.sim.net.StreamNetwork;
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
import io.odradek.wire.control.NotController;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A broker's transport to the active controller, over simulated streams. */
final class SimControlTransport implements ControlTransport {
    private static final long MS = 1_000_000;
    private static final long ATTEMPT_MS = 2000;
    private static final long RETRY_MS = 20;

    private final StreamNetwork streams;
    private final BugHooks bugs;
    private final int host;
    private final SimProcess process;
    private final Shard shard;
    private final List<Integer> controllers;
    private final Set<StreamingCall<?, ?>> streamingCall = new LinkedHashSet<>();
    private int target;
    private int sessionAt;
    private int controllerId;

    SimControlTransport(
            StreamNetwork streams,
            BugHooks bugs,
            int host,
            SimProcess process,
            Shard shard,
            List<Integer> controllers) {
        this.streams = streams;
        this.bugs = bugs;
        this.host = host;
        this.process = process;
        this.shard = shard;
        this.controllers = controllers;
        this.target = controllers.contains(host) ? host : controllers.getFirst();
    }

    private void tryNextController(int controllerId) {
        if (controllerId == target) {
            target = controllers.get((controllers.indexOf(controllerId) + 1) % controllers.size());
        }
    }

    /** Returns true if the response names another controller to try immediately. */
    private boolean followHint(int controllerId, NotController response) {
        if (controllers.contains(response.getLeaderId()) && response.getLeaderId() != controllerId) {
            target = response.getLeaderId();
            return true;
        }
        tryNextController(controllerId);
        return false;
    }

    @Override
    public CompletableFuture<AlterPartitionResponse> alterPartition(AlterPartitionRequest request) {
        return call(
                request,
                UnaryOperator.identity(),
                AlterPartitionResponse.class,
                NotControllerErrors::from,
                2 * ATTEMPT_MS);
    }

    @Override
    public CompletableFuture<AllocateProducerIdsResponse> allocateProducerIds(AllocateProducerIdsRequest request) {
        return call(
                request,
                RequestIdGenerator::asRetry,
                AllocateProducerIdsResponse.class,
                NotControllerErrors::from,
                5 * ATTEMPT_MS);
    }

    @Override
    public CompletableFuture<AlterTieringResponse> alterTiering(AlterTieringRequest request) {
        return call(
                request,
                UnaryOperator.identity(),
                AlterTieringResponse.class,
                NotControllerErrors::from,
                2 * ATTEMPT_MS);
    }

    @Override
    public CompletableFuture<ForwardResponse> forward(ForwardRequest request, long timeoutMs) {
        return call(request, RequestIdGenerator::asRetry, ForwardResponse.class, NotControllerErrors::from, timeoutMs);
    }

    private <Q, R> CompletableFuture<R> call(
            Q request,
            UnaryOperator<Q> asRetry,
            Class<R> kind,
            Function<R, Optional<NotController>> notController,
            long timeoutMs) {
        CompletableFuture<R> result = new CompletableFuture<>();
        long deadline = shard.nanoTime() + timeoutMs * MS;
        shard.execute(() -> new Unary<>(request, asRetry, kind, notController, deadline, result).attempt());
        return result;
    }

    @Override
    public Stream<SessionRequest> session(StreamListener<SessionResponse> listener) {
        sessionAt = target;
        return session(target, listener);
    }

    @Override
    public Optional<Stream<SessionRequest>> sessionWithAnotherController(StreamListener<SessionResponse> listener) {
        List<Integer> others =
                controllers.stream().filter(id -> id != sessionAt).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(session(others.get(controllerId++ % others.size()), listener));
    }

    private Stream<SessionRequest> session(int controller, StreamListener<SessionResponse> listener) {
        return new StreamingCall<SessionRequest, SessionResponse>(
                        controller, SessionResponse.class, listener, NotControllerErrors::from)
                .streamingCall();
    }

    @Override
    public Stream<MetadataRequest> metadata(MetadataRequest request, StreamListener<MetadataUpdate> listener) {
        StreamingCall<MetadataRequest, MetadataUpdate> stream = new StreamingCall<MetadataRequest, MetadataUpdate>(
                        target, MetadataUpdate.class, listener, NotControllerErrors::from)
                .streamingCall();
        stream.send(request);
        return stream;
    }

    @Override
    public void close() {}

    /** A unary call, retried until it gets a response or its deadline passes. */
    private final class Unary<Q, R> {
        private final UnaryOperator<Q> asRetry;
        private final Class<R> kind;
        private final Function<R, Optional<NotController>> notController;
        private final long deadlineNanos;
        private final CompletableFuture<R> result;
        private Q request;

        Unary(
                Q request,
                UnaryOperator<Q> asRetry,
                Class<R> kind,
                Function<R, Optional<NotController>> notController,
                long deadlineNanos,
                CompletableFuture<R> result) {
            this.request = request;
            this.asRetry = asRetry;
            this.kind = kind;
            this.notController = notController;
            this.deadlineNanos = deadlineNanos;
            this.result = result;
        }

        void attempt() {
            long left = deadlineNanos - shard.nanoTime();
            if (left <= 0) {
                result.completeExceptionally(
                        new ControllerUnavailableException("no controller responded before the deadline"));
                return;
            }
            Attempt<Q, R> attempt = new Attempt<>(this, target);
            attempt.stream = streams.connect(host, process, target, SimControlPort.SERVICE, false, attempt);
            shard.schedule(attempt::timedOut, Math.min(left, ATTEMPT_MS * MS));
        }

        /** The response may have been lost, so the request is marked as a retry. */
        void resend() {
            request = asRetry.apply(request);
            retry(false);
        }

        void retry(boolean immediately) {
            shard.schedule(this::attempt, immediately ? 0 : RETRY_MS * MS);
        }
    }

    private final class Attempt<Q, R> implements StreamNetwork.Receiver {
        private final Unary<Q, R> call;
        private final int controllerId;
        private StreamNetwork.@Nullable Stream stream;
        private boolean finished;

        Attempt(Unary<Q, R> call, int controllerId) {
            this.call = call;
            this.controllerId = controllerId;
        }

        @Override
        public void opened(StreamNetwork.Stream opened) {
            opened.send(bugs.onMessageToController(host, call.request));
        }

        @Override
        public void received(Object message) {
            shard.execute(() -> handle(message));
        }

        private void handle(Object message) {
            if (finished || message instanceof SimControlPort.Closed) {
                return;
            }
            finished = true;
            R response = call.kind.cast(message);
            Optional<NotController> notHere = call.notController.apply(response);
            if (notHere.isPresent()) {
                call.retry(followHint(controllerId, notHere.get()));
            } else {
                call.result.complete(response);
            }
        }

        @Override
        public void closed(String reason) {
            shard.execute(this::failed);
        }

        private void failed() {
            if (!finished) {
                finished = true;
                tryNextController(controllerId);
                call.resend();
            }
        }

        void timedOut() {
            if (!finished && stream != null) {
                stream.close();
                failed();
            }
        }
    }

    /** A streaming call. */
    private final class StreamingCall<Q, R> implements Stream<Q>, StreamNetwork.Receiver {
        private final Class<R> kind;
        private final StreamListener<R> listener;
        private final Function<R, Optional<NotController>> notController;
        private final int controllerId;
        private final ArrayDeque<Object> unsent = new ArrayDeque<>();
        private StreamNetwork.@Nullable Stream stream;
        private boolean opened;
        private boolean responded;
        private boolean ended;

        StreamingCall(
                int controllerId,
                Class<R> kind,
                StreamListener<R> listener,
                Function<R, Optional<NotController>> notController) {
            this.controllerId = controllerId;
            this.kind = kind;
            this.listener = listener;
            this.notController = notController;
        }

        StreamingCall<Q, R> streamingCall() {
            streamingCall.add(this);
            stream = streams.connect(host, process, controllerId, SimControlPort.SERVICE, true, this);
            return this;
        }

        private void pass(Object message) {
            if (ended || stream == null) {
                return;
            }
            Object outgoing = bugs.onMessageToController(host, message);
            if (opened) {
                stream.send(outgoing);
            } else {
                unsent.add(outgoing);
            }
        }

        @Override
        public void send(Q message) {
            pass(message);
        }

        @Override
        public void complete() {
            pass(new SimControlPort.HalfClose());
        }

        @Override
        public void cancel() {
            ended = true;
            streamingCall.remove(this);
            if (stream != null) {
                stream.close();
            }
        }

        @Override
        public void abortConnection() {
            cancel();
            for (StreamingCall<?, ?> other : List.copyOf(streamingCall)) {
                if (other.controllerId == controllerId) {
                    shard.execute(() -> other.end("controller " + controllerId + " is not responding", true));
                }
            }
        }

        @Override
        public void opened(StreamNetwork.Stream there) {
            shard.execute(() -> {
                opened = true;
                unsent.forEach(there::send);
                unsent.clear();
            });
        }

        @Override
        public void received(Object message) {
            shard.execute(() -> handle(message));
        }

        private void handle(Object message) {
            if (ended) {
                return;
            }
            if (message instanceof SimControlPort.Closed(var status)) {
                end(String.valueOf(status), !status.isOk());
                return;
            }
            R update = kind.cast(message);
            Optional<NotController> notHere = notController.apply(update);
            if (notHere.isPresent()) {
                followHint(controllerId, notHere.get());
                cancel();
                listener.onEnded("controller " + controllerId + " is not active");
            } else {
                if (!responded) {
                    responded = true;
                    target = controllerId;
                    if (update instanceof SessionResponse) {
                        sessionAt = controllerId;
                    }
                }
                Object instructed = bugs.onMessageFromController(host, update);
                if (instructed != null) {
                    listener.onMessage(kind.cast(instructed));
                }
            }
        }

        @Override
        public void closed(String reason) {
            shard.execute(() -> end(reason, true));
        }

        private void end(String reason, boolean elsewhere) {
            if (!ended) {
                ended = true;
                streamingCall.remove(this);
                if (elsewhere) {
                    tryNextController(controllerId);
                }
                listener.onEnded(reason);
            }
        }
    }
}
