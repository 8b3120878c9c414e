package io.odradek.broker.security;

import java.io.IOException;

/** Public keys at a URL, or in a file. */
public record PublishedKeys(OAuthEndpoint endpoint) implements IssuerKeys.Source {
    @Override
    public String read() throws IOException {
        return endpoint.get();
    }

    @Override
    public String name() {
        return endpoint.toString();
    }
}
