package io.odradek.broker.security;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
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
 * The public keys (JWKS) of whoever signs tokens, as they were when last looked at. A thread looks again
 * and again ({@link #refreshForever}), so that nobody who logs in waits for it. Thread-safe.
 */
public final class JwksCache {
    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);

    /** So long nobody asks again because of an unknown key: strangers can make up as many as they like. */
    private static final long MIN_REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Where they are published. May block. */
    public interface Source {
        /** The set in JSON. */
        String read() throws IOException;

        /** What it is called, for messages. */
        String name();
    }

    /**
     * How often to look.
     *
     * @param backoffMs after a failure at first, and twice as long after each other one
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
     * A token was signed by a key that is not there.
     *
     * @return whether it may be there soon
     */
    synchronized boolean requestRefresh() {
        if (!refreshRequested && System.nanoTime() - lastRefreshNanos >= MIN_REFRESH_INTERVAL_NANOS) {
            refreshRequested = true;
            notifyAll();
        }
        return refreshRequested;
    }

    /** Looks, again and again, until the thread is interrupted. */
    public void refreshForever() {
        long backoffMs = policy.backoffMs;
        try {
            while (true) {
                boolean read = read(backoffMs == policy.backoffMs);
                if (read) {
                    backoffMs = policy.backoffMs;
                    await(policy.refreshMs);
                } else {
                    Thread.sleep(backoffMs);
                    backoffMs = Math.min(backoffMs * 2, Math.max(policy.backoffMaxMs, policy.backoffMs));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * @param logFailure whether a failure is news
     */
    private boolean read(boolean logFailure) {
        try {
            JWKSet read = parse(source.read());
            if (read.isEmpty()) {
                throw new ParseException("there is no usable key in it", 0);
            }
            keys = read;
            return true;
        } catch (IOException | ParseException | RuntimeException e) {
            if (logFailure) {
                LOG.warn(
                        "Cannot read the keys of tokens from {}: {}. Trying again; whoever logs in by OAUTHBEARER with another key than those known has to wait.",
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
        for (long remainingMs = ms; !refreshRequested && remainingMs > 0; remainingMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())) {
            wait(remainingMs);
        }
    }
}
