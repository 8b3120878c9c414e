package io.odradek.broker.sasl;

import java.io.IOException;

/** Reads a JWKS from a URL or a file. */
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
