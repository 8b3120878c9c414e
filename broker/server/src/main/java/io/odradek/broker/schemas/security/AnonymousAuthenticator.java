package io.odradek.broker.schemas.security;

import io.odradek.broker.authorizer.http.HttpRequester;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import java.util.List;

/** For a node that is not secured: every caller is {@code User:ANONYMOUS}, and credentials are ignored. */
record AnonymousAuthenticator(HttpService service) implements Authenticator {
    private static final LoginResult.Accepted LOGIN =
            new LoginResult.Accepted(CredentialVerifier.ANONYMOUS, "PLAINTEXT", false, Long.MAX_VALUE);

    @Override
    public Caller authenticate(Credentials credentials, Peer peer) {
        String host = peer.address().getAddress().getHostAddress();
        return new HttpCaller(
                new HttpRequester(LOGIN.principal(), host, "", LOGIN.mechanism(), service.clientId()),
                new Credentials.None(),
                LOGIN,
                () -> true);
    }

    @Override
    public List<String> challenges() {
        return List.of();
    }

    @Override
    public boolean acceptsAnonymous() {
        return true;
    }
}
