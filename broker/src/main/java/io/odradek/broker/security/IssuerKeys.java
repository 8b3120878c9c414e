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
 * and again ({@link #keepUp}), so that nobody who logs in waits for it. Thread-safe.
 */
public final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** So long nobody asks again because of an unknown key: strangers can make up as many as they like. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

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
    public record Pace(long refreshMs, long backoffMs, long backoffMaxMs) {}

    private final Source source;
    private final Pace pace;
    private volatile JWKSet keys = new JWKSet();
    private boolean wanted = true;
    private long lookedNanos;

    public IssuerKeys(Source source, Pace pace) {
        this.source = source;
        this.pace = pace;
    }

    JWKSet current() {
        return keys;
    }

    /**
     * A token was signed by a key that is not there.
     *
     * @return whether it may be there soon
     */
    synchronized boolean lookAgain() {
        if (!wanted && System.nanoTime() - lookedNanos >= PAUSE_NANOS) {
            wanted = true;
            notifyAll();
        }
        return wanted;
    }

    /** Looks, again and again, until the thread is interrupted. */
    public void keepUp() {
        long backoffMs = pace.backoffMs;
        try {
            while (true) {
                boolean read = read(backoffMs == pace.backoffMs);
                if (read) {
                    backoffMs = pace.backoffMs;
                    await(pace.refreshMs);
                } else {
                    Thread.sleep(backoffMs);
                    backoffMs = Math.min(backoffMs * 2, Math.max(pace.backoffMaxMs, pace.backoffMs));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * @param complains whether a failure is news
     */
    private boolean read(boolean complains) {
        try {
            JWKSet read = parse(source.read());
            if (read.isEmpty()) {
                throw new ParseException("there is no usable key in it", 0);
            }
            keys = read;
            return true;
        } catch (IOException | ParseException | RuntimeException e) {
            if (complains) {
                LOG.warn(
                        "Cannot read the keys of tokens from {}: {}. Trying again; whoever logs in by OAUTHBEARER with another key than those known has to wait.",
                        source.name(),
                        Failures.describe(e));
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
                LOG.debug("Skipped key {} of a JWKS: {}", i, Failures.describe(e));
            }
        }
        return new JWKSet(usable);
    }

    private synchronized void await(long ms) throws InterruptedException {
        wanted = false;
        lookedNanos = System.nanoTime();
        long end = lookedNanos + TimeUnit.MILLISECONDS.toNanos(ms);
        for (long left = ms; !wanted && left > 0; left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())) {
            wait(left);
        }
    }
}
