package io.odradek.broker.sasl;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.odradek.common.retry.Backoff;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the public keys (JWKS) of the token issuer. A background thread refreshes them ({@link #refreshForever}), so
 * that no login waits for a fetch. Nimbus's key sources fetch on the caller's thread, which here is an event loop. Thread-safe.
 */
public final class JwksCache {
    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);

    /**
     * An unknown key id triggers a refresh at most this often, because unauthenticated clients can invent any number of
     * them.
     */
    private static final long MIN_REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Where the keys are published. May block. */
    public interface Source {
        /** Returns the key set as JSON. */
        String read() throws IOException;

        /** The source's name, for log messages. */
        String name();
    }

    /**
     * How often to refresh.
     *
     * @param backoffMs the delay after the first failure; it doubles after each further one
     */
    public record RefreshPolicy(long refreshMs, long backoffMs, long backoffMaxMs) {}

    private final Source source;
    private final RefreshPolicy policy;
    private volatile JWKSet keys = new JWKSet();
    private boolean refreshRequested = true;
    private long lastRefreshNanos;

    public JwksCache(Source source, RefreshPolicy policy) {
        this.source = source;
        this.policy = policy;
    }

    JWKSet current() {
        return keys;
    }

    /**
     * Called when a token is signed by an unknown key.
     *
     * @return whether a refresh is pending, so that the key may be known soon
     */
    synchronized boolean requestRefresh() {
        if (!refreshRequested && System.nanoTime() - lastRefreshNanos >= MIN_REFRESH_INTERVAL_NANOS) {
            refreshRequested = true;
            notifyAll();
        }
        return refreshRequested;
    }

    /** Refreshes the keys periodically until the thread is interrupted. */
    public void refreshForever() {
        Backoff backoff = Backoff.exponential(policy.backoffMs, Math.max(policy.backoffMaxMs, policy.backoffMs));
        try {
            while (true) {
                boolean read = read(backoff.peek() == policy.backoffMs);
                if (read) {
                    backoff.reset();
                    await(policy.refreshMs);
                } else {
                    Thread.sleep(backoff.next());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * @param logFailure whether to log a failure; only the first of a series is logged
     */
    private boolean read(boolean logFailure) {
        try {
            JWKSet read = parse(source.read());
            if (read.isEmpty()) {
                throw new ParseException("the JWKS has no usable key", 0);
            }
            keys = read;
            return true;
        } catch (IOException | ParseException | RuntimeException e) {
            if (logFailure) {
                LOG.warn(
                        "Failed to read the JWKS from {}: {}. Retrying; OAUTHBEARER logins with an"
                                + " unknown signing key are deferred.",
                        source.name(),
                        AuthFailureMessages.describe(e));
            }
            return false;
        }
    }

    /** Skips a key that cannot be parsed (RFC 7517, section 5), so that it does not invalidate the others. */
    private static JWKSet parse(String json) throws ParseException {
        Map<String, Object> @Nullable [] entries =
                JSONObjectUtils.getJSONObjectArray(JSONObjectUtils.parse(json), "keys");
        List<JWK> usable = new ArrayList<>();
        for (int i = 0; entries != null && i < entries.length; i++) {
            try {
                usable.add(JWK.parse(entries[i]));
            } catch (ParseException | RuntimeException e) {
                LOG.debug("Skipped key {} of a JWKS: {}", i, AuthFailureMessages.describe(e));
            }
        }
        return new JWKSet(usable);
    }

    private synchronized void await(long ms) throws InterruptedException {
        refreshRequested = false;
        lastRefreshNanos = System.nanoTime();
        long end = lastRefreshNanos + TimeUnit.MILLISECONDS.toNanos(ms);
        for (long remainingMs = ms;
                !refreshRequested && remainingMs > 0;
                remainingMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())) {
            wait(remainingMs);
        }
    }
}
