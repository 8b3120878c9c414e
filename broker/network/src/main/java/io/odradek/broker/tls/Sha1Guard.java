package io.odradek.broker.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyManagerFactorySpi;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A server's key manager that withholds its key from a client that accepts only SHA-1 signatures. The JDK disables those by
 * default, and Netty has no setting that disables them in BoringSSL. Thread-safe.
 */
final class Sha1Guard extends X509ExtendedKeyManager {
    private final X509KeyManager keys;

    /** How signature algorithms for this key end, as in SHA1withECDSA. */
    private final String suffix;

    private Sha1Guard(X509KeyManager keys, String keyAlgorithm) {
        this.keys = keys;
        this.suffix = keyAlgorithm.equals("EC") ? "withECDSA" : "with" + keyAlgorithm;
    }

    /** Returns the key managers of a server on BoringSSL, guarded if {@code policy} disables SHA-1 signatures. */
    static KeyManagerFactory keyManagers(KeyMaterial keys, JdkTlsPolicy policy)
            throws GeneralSecurityException, IOException {
        KeyManagerFactory plain = KeyManagerFactory.getInstance("SunX509");
        plain.init(keys.inMemoryStore(), new char[0]);
        if (!policy.disablesSha1Signatures()) {
            return plain;
        }
        KeyManager guard = new Sha1Guard(
                (X509KeyManager) plain.getKeyManagers()[0], keys.privateKey().getAlgorithm());
        KeyManagerFactorySpi fixed = new KeyManagerFactorySpi() {
            @Override
            protected void engineInit(KeyStore store, char[] password) {}

            @Override
            protected void engineInit(ManagerFactoryParameters parameters) {}

            @Override
            protected KeyManager[] engineGetKeyManagers() {
                return new KeyManager[] {guard};
            }
        };
        return new KeyManagerFactory(fixed, plain.getProvider(), plain.getAlgorithm()) {};
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
            List<String> accepted = Arrays.stream(session.getPeerSupportedSignatureAlgorithms())
                    .filter(algorithm -> algorithm.endsWith(suffix))
                    .toList();
            // BoringSSL prefers every other hash to SHA-1, and does not sign with SHA-224.
            if (accepted.contains("SHA1" + suffix)
                    && accepted.stream().noneMatch(algorithm -> algorithm.matches("SHA(256|384|512).*"))) {
                return null;
            }
        }
        return keys.chooseServerAlias(keyType, issuers, null);
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return keys.chooseServerAlias(keyType, issuers, socket);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return keys.getServerAliases(keyType, issuers);
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return keys.chooseClientAlias(keyTypes, issuers, socket);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return keys.getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return keys.getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return keys.getPrivateKey(alias);
    }
}
