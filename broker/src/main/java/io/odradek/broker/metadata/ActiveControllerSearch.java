package io.odradek.broker.metadata;

import io.odradek.log.shard.Shard;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for another active controller while the one a session has does not answer: asks one after
 * another of the rest to take the broker in. Until one does, the old session is left alone, for its
 * controller may only be slow, and the end of a session's stream fences its broker. Confined to the
 * control shard.
 */
final class ActiveControllerSearch {
    private final Shard shard;
    private final ControlTransport transport;
    private final long backoffMs;
    private final long attemptTimeoutMs;
    private final Supplier<SessionRequest> registration;
    private final SearchListener listener;
    private @Nullable Attempt current;

    /** Hears of the one that was found. */
    interface SearchListener extends ControlTransport.StreamListener<SessionResponse> {
        /** This stream is the session from now on; its first message follows. */
        void onFound(ControlTransport.Stream<SessionRequest> stream);
    }

    /**
     * @param backoffMs before the next is asked
     * @param attemptTimeoutMs how long one may take to answer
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

    /** Not needed any more, or not now. */
    void cancel() {
        @Nullable Attempt attempt = current;
        current = null;
        if (attempt != null && attempt.stream != null) {
            attempt.stream.cancel();
        }
    }

    /** One controller is asked; once it answers, the session's ear to it. */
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
