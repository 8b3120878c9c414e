package io.odradek.broker.schemas.security;

import io.odradek.common.http.ClientIdentity;
import io.odradek.common.http.Credentials;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The identity of one principal's changing OAuth tokens. Thread-safe. */
final class BearerIdentity implements ClientIdentity {
    /** A token that lasts this long replaces one that lasts longer, which its issuer may have revoked. */
    private static final long MIN_REMAINING_MS = 60_000;

    private final String key;
    private final Supplier<Map<String, String>> settings;
    private volatile HttpCaller newest;

    BearerIdentity(String key, Supplier<Map<String, String>> settings, HttpCaller caller) {
        this.key = key;
        this.settings = settings;
        this.newest = caller;
    }

    /** Takes the caller's token. Returns false if the previous one has expired, so that its clients may have failed. */
    synchronized boolean refresh(HttpCaller caller, long nowMs) {
        long expiryMs = newest.login().expiryMs();
        if (nowMs >= expiryMs && !caller.credentials().equals(newest.credentials())) {
            return false;
        }
        if (caller.login().expiryMs() >= Math.min(expiryMs, nowMs + MIN_REMAINING_MS)) {
            newest = caller;
        }
        return true;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public Map<String, String> settings() {
        return settings.get();
    }

    @Override
    public Optional<String> bearerToken() {
        return Optional.of(((Credentials.Bearer) newest.credentials()).token());
    }

    @Override
    public boolean isValid() {
        return newest.isValid();
    }
}
