package io.odradek.http.console.access;

import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.util.Map;
import java.util.Optional;

/** A way to sign in to the console: issues session cookies, and maps each to its user's Kafka client configuration. */
public interface SessionAuthenticator {
    /** Returns the identity provider's URL that the browser must visit first. */
    default String start(Exchange exchange) {
        throw new HttpError(404, "This console signs in with a password: reload the page.");
    }

    /**
     * @throws HttpError if the user is not signed in as a result
     */
    void signIn(Exchange exchange, RequestParams form) throws InterruptedException;

    /** Returns the URL that the browser must visit to complete the sign-out, if any. */
    Optional<String> signOut(Exchange exchange);

    Optional<String> user(Exchange exchange);

    /**
     * @throws HttpError if the request has no valid session
     */
    Map<String, String> client(Exchange exchange) throws InterruptedException;
}
