package io.odradek.http.server;

import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Credentials;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Parses {@code Authorization}. No message quotes any part of it. Pure. */
final class AuthorizationHeader {
    private AuthorizationHeader() {}

    static Credentials parse(List<String> headers) throws AuthenticationException {
        if (headers.isEmpty()) {
            return new Credentials.None();
        }
        if (headers.size() > 1) {
            throw new AuthenticationException("The request has more than one Authorization header.");
        }
        String[] parts = headers.getFirst().strip().split("[ \t]+", 2);
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
            return new Credentials.Bearer(parts[1]);
        }
        if (parts.length == 2 && parts[0].equalsIgnoreCase("Basic")) {
            return basic(parts[1]);
        }
        throw new AuthenticationException("The Authorization header must be 'Basic CREDENTIALS' or 'Bearer TOKEN'.");
    }

    private static Credentials basic(String encoded) throws AuthenticationException {
        String decoded;
        try {
            decoded = text(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException e) {
            throw new AuthenticationException("The Basic credentials are not valid Base64.");
        }
        int colon = decoded.indexOf(':');
        if (colon < 0) {
            throw new AuthenticationException("The Basic credentials must be USER:PASSWORD.");
        }
        return new Credentials.Basic(decoded.substring(0, colon), decoded.substring(colon + 1));
    }

    /** Most clients encode credentials in UTF-8, but Python's requests uses ISO-8859-1. */
    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
