package io.odradek.it.differential.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The valid and invalid OAuth tokens that clients try. The issuer's public key is in {@code jwks.json}. */
final class Tokens {
    static final String AUDIENCE = "kafka";
    static final String ISSUER = "https://issuer.test";

    private static final long DAY_SECONDS = 86_400;

    private Tokens() {}

    /** Returns the tokens by description. */
    static Map<String, String> issue(Path directory) throws IOException, JOSEException {
        RSAKey key = key();
        Files.writeString(directory.resolve("jwks.json"), new JWKSet(key.toPublicJWK()).toString());
        long now = Instant.now().getEpochSecond();
        Map<String, String> tokens = new TreeMap<>();
        tokens.put("valid", sign(key, claims(now)));
        tokens.put("of admin", sign(key, claims(now).subject("admin")));
        tokens.put("for another audience", sign(key, claims(now).audience("other")));
        tokens.put("without audience", sign(key, claims(now).claim("aud", null)));
        tokens.put("of another issuer", sign(key, claims(now).issuer("https://other.test")));
        tokens.put("without issuer", sign(key, claims(now).claim("iss", null)));
        tokens.put("without subject", sign(key, claims(now).claim("sub", null)));
        tokens.put("with a blank subject", sign(key, claims(now).subject(" ")));
        tokens.put("without expiry", sign(key, claims(now).claim("exp", null)));
        tokens.put("without issue time", sign(key, claims(now).claim("iat", null)));
        tokens.put("expired", sign(key, claims(now - 2 * DAY_SECONDS)));
        tokens.put("not yet valid", sign(key, claims(now).claim("nbf", now + DAY_SECONDS / 2)));
        tokens.put("signed by another key", sign(key(), claims(now)));
        tokens.put("unsigned", new PlainJWT(claims(now).build()).serialize());
        return tokens;
    }

    private static RSAKey key() throws JOSEException {
        return new RSAKeyGenerator(2048)
                .keyID("one")
                .keyUse(KeyUse.SIGNATURE)
                .algorithm(JWSAlgorithm.RS256)
                .generate();
    }

    private static JWTClaimsSet.Builder claims(long issuedSeconds) {
        return new JWTClaimsSet.Builder()
                .subject("anna")
                .audience(AUDIENCE)
                .issuer(ISSUER)
                .claim("iat", issuedSeconds)
                .claim("exp", issuedSeconds + DAY_SECONDS);
    }

    private static String sign(RSAKey key, JWTClaimsSet.Builder claims) throws JOSEException {
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(), claims.build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }
}
