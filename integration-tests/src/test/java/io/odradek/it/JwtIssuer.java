package io.odradek.it;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/** A test OAuth issuer that signs JWTs and publishes its public key in a JWKS file. */
public final class JwtIssuer {
    private final KeyPair keyPair;
    private final Path jwksFile;

    public JwtIssuer() {
        try {
            jwksFile = Files.createTempFile("odradek-keys", ".json");
            jwksFile.toFile().deleteOnExit();
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            keyPair = generator.generateKeyPair();
            RSAPublicKey key = (RSAPublicKey) keyPair.getPublic();
            Files.writeString(
                    jwksFile, """
                    {"keys": [{"kty": "RSA", "kid": "one", "alg": "RS256", "use": "sig", "n": "%s", "e": "%s"}]}
                    """.formatted(base64Unsigned(key.getModulus()), base64Unsigned(key.getPublicExponent())));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The URL of the JWKS file. */
    public String jwksUrl() {
        return jwksFile.toUri().toString();
    }

    private static String base64Unsigned(BigInteger value) {
        byte[] bytes = value.toByteArray();
        int sign = bytes[0] == 0 ? 1 : 0;
        return base64(Arrays.copyOfRange(bytes, sign, bytes.length));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static String base64(String json) {
        return base64(json.getBytes(StandardCharsets.UTF_8));
    }

    public String token(String user, String audience, Duration lifetime) {
        Instant now = Instant.now();
        String signingInput = base64("{\"alg\": \"RS256\", \"kid\": \"one\", \"typ\": \"at+jwt\"}")
                + "."
                + base64("""
                        {"sub": "%s", "aud": ["%s"], "iss": "https://issuer.test", "iat": %d, "exp": %d}""".formatted(
                        user, audience, now.getEpochSecond(), now.plus(lifetime).getEpochSecond()));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keyPair.getPrivate());
            signature.update(signingInput.getBytes(StandardCharsets.US_ASCII));
            return signingInput + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
