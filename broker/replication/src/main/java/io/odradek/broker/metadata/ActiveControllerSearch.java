package io.odradek.broker.metadata;

import io.odradek.log.shard.Shard;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a new active controller while the session's controller does not respond, by sending the registration to
 * each of the others in turn. The old session stays open until one accepts it, because its controller may only be slow.
 * Confined to the control event loop.
 */
final class ActiveControllerSearch {
    private final Shard shard;
    private final ControlTransport transport;
    private final long backoffMs;
    private final long attemptTimeoutMs;
    private final Supplier<SessionRequest> registration;
    private final SearchListener listener;
    private @Nullable Attempt current;

    /** Receives the result of the search. */
    interface SearchListener extends ControlTransport.StreamListener<SessionResponse> {
        /** This stream is the session from now on; its first message follows. */
        void onFound(ControlTransport.Stream<SessionRequest> stream);
    }

    /**
     * @param backoffMs the backoff before the next controller is tried
     * @param attemptTimeoutMs how long to wait for each controller
     */
    ActiveControllerSearch(
            Shard shard,
            ControlTransport transport,
            long backoffMs,
            long attemptTimeoutMs,
            Supplier<SessionRequest> registration,
            SearchListener listener) {
        this.shard = shard;
        this.transport = transport;
        this.backoffMs = backoffMs;
        this.attemptTimeoutMs = attemptTimeoutMs;
        this.registration = registration;
        this.listener = listener;
    }

    void start() {
        if (current == null) {
            new Attempt().open();
        }
    }

    /** Stops the search; it can be started again. */
    void cancel() {
        @Nullable Attempt attempt = current;
        current = null;
        if (attempt != null && attempt.stream != null) {
            attempt.stream.cancel();
        }
    }

    /** An attempt at one controller. Once that responds, forwards its messages to the session. */
    private final class Attempt implements ControlTransport.StreamListener<SessionResponse> {
        private ControlTransport.@Nullable Stream<SessionRequest> stream;
        private boolean found;

        void open() {
            current = this;
            Optional<ControlTransport.Stream<SessionRequest>> opened = transport.sessionWithAnotherController(this);
            if (opened.isPresent()) {
                stream = opened.get();
                stream.send(registration.get());
            }
            shard.schedule(this::next, TimeUnit.MILLISECONDS.toNanos(attemptTimeoutMs));
        }

        private void next() {
            if (current == this) {
                cancel();
                new Attempt().open();
            }
        }

        @Override
        public void onMessage(SessionResponse response) {
            if (!found && current == this && stream != null) {
                found = true;
                current = null;
                listener.onFound(stream);
            }
            if (found) {
                listener.onMessage(response);
            }
        }

        @Override
        public void onEnded(String reason) {
            if (found) {
                listener.onEnded(reason);
            } else {
                stream = null;
                shard.schedule(this::next, TimeUnit.MILLISECONDS.toNanos(backoffMs));
            }
        }
    }
}
