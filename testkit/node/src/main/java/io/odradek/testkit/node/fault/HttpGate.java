package io.odradek.testkit.node.fault;

import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Holds the HTTP requests to a broker while it is paused or cut off from its clients. Thread-safe. */
record HttpGate(Authenticator delegate, BooleanSupplier holding, BooleanSupplier ended) implements Authenticator {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    @Override
    public Caller authenticate(Credentials credentials, Peer peer) throws AuthenticationException {
        try {
            while (holding.getAsBoolean() && !ended.getAsBoolean()) {
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopping();
        }
        if (ended.getAsBoolean()) {
            throw stopping();
        }
        return delegate.authenticate(credentials, peer);
    }

    private static AuthenticationException stopping() {
        return new AuthenticationException("The broker is stopping.", Duration.ofSeconds(1));
    }

    @Override
    public List<String> challenges() {
        return delegate.challenges();
    }

    @Override
    public boolean acceptsAnonymous() {
        return delegate.acceptsAnonymous();
    }
}
