package io.odradek.http.console.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import io.odradek.http.server.HttpError;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Binds a sign-in to the browser that started it. State, nonce and PKCE verifier are derived from a random cookie with
 * a key that only this console has, so unauthenticated requests take no memory. Thread-safe.
 */
final class OidcAttempts {
    static final long MAX_AGE_MS = 10 * 60_000;
    private static final String HMAC = "HmacSHA256";

    record Attempt(String cookie, State state, Nonce nonce, CodeVerifier verifier) {}

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec key = new SecretKeySpec(randomBytes(), HMAC);

    Attempt begin(long nowMs) {
        return derive(nowMs + "." + base64(randomBytes()));
    }

    /**
     * @throws HttpError unless the state belongs to the cookie, and the attempt is recent
     */
    Attempt resume(String cookie, String state, long nowMs) {
        Attempt attempt = derive(cookie);
        if (!MessageDigest.isEqual(attempt.state.getValue().getBytes(UTF_8), state.getBytes(UTF_8))) {
            throw new HttpError(
                    401,
                    "The state of this sign-in does not match: it was started in another browser, or on another"
                            + " node. Sign in again.");
        }
        // A matching state proves that begin() wrote the cookie.
        if (nowMs - Long.parseLong(cookie.substring(0, cookie.indexOf('.'))) >= MAX_AGE_MS) {
            throw new HttpError(
                    401, "This sign-in took more than %d minutes: sign in again.".formatted(MAX_AGE_MS / 60_000));
        }
        return attempt;
    }

    private Attempt derive(String cookie) {
        return new Attempt(
                cookie,
                new State(mac("state " + cookie)),
                new Nonce(mac("nonce " + cookie)),
                new CodeVerifier(mac("verifier " + cookie)));
    }

    private String mac(String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return base64(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JVM has " + HMAC, e);
        }
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
