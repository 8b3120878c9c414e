package io.odradek.broker.support;

import com.nimbusds.jose.util.Base64URL;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;

/** Signs any header and claims, valid or not. JSON is written with single quotes. */
public record TokenSigner(KeyPair keys, String algorithm) {
    /** The DER prefix before an Edwards public key. */
    private static final int PREFIX_BYTES = 12;

    public static TokenSigner rsa(int bits) {
        KeyPairGenerator generator = generator("RSA");
        generator.initialize(bits);
        return new TokenSigner(generator.generateKeyPair(), "SHA256withRSA");
    }

    public static TokenSigner edwards(String curve) {
        return new TokenSigner(generator(curve).generateKeyPair(), curve);
    }

    private static KeyPairGenerator generator(String algorithm) {
        try {
            return KeyPairGenerator.getInstance(algorithm);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The public key, with more members. */
    public String jwk(String members) {
        byte[] der = keys.getPublic().getEncoded();
        String key = switch (keys.getPublic()) {
            case RSAPublicKey rsa ->
                "'kty':'RSA','n':'%s','e':'%s'"
                        .formatted(Base64URL.encode(rsa.getModulus()), Base64URL.encode(rsa.getPublicExponent()));
            case EdECPublicKey _ ->
                "'kty':'OKP','crv':'%s','x':'%s'"
                        .formatted(algorithm, Base64URL.encode(Arrays.copyOfRange(der, PREFIX_BYTES, der.length)));
            default -> throw new IllegalStateException(algorithm);
        };
        return json("{" + key + "," + members + "}");
    }

    public String sign(String header, String claims) {
        String input = Base64URL.encode(json(header)) + "." + Base64URL.encode(json(claims));
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(keys.getPrivate());
            signature.update(input.getBytes(StandardCharsets.US_ASCII));
            return input + "." + Base64URL.encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
