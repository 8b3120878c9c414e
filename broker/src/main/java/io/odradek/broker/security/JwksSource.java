package io.odradek.broker.security;

import java.io.IOException;

/** Public keys at a URL, or in a file. */
public record JwksSource(OAuthEndpoint endpoint) implements JwksCache.Source {
    @Override
    public String read() throws IOException {
        return endpoint.get();
    }

    @Override
    public String name() {
        return endpoint.toString();
    }
}
