package io.odradek.it.differential.security;

import io.odradek.it.Keytool;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** A CA, the node's stores in every format ({@code node.jks}, {@code trust.pem}, ...), and the clients' certificates. */
final class Keys {
    static final String PASSWORD = "store-secret";

    private final Path all;
    private final KeyStore keys;
    private final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");

    Keys(Path directory) throws IOException, GeneralSecurityException {
        all = directory.resolve("all.p12");
        generate("ca", "CN=CA", "-ext", "bc:c");
        generate("node", "CN=node", "-signer", "ca", "-ext", "san=dns:localhost,ip:127.0.0.1");
        generate("admin", "CN=admin", "-signer", "ca");
        generate("anna", "CN=Anna,O=Shop", "-signer", "ca");
        generate("expired", "CN=admin", "-signer", "ca", "-startdate", "-100d");
        generate("untrusted", "CN=admin");
        keys = KeyStore.getInstance(all.toFile(), PASSWORD.toCharArray());
        for (String type : List.of("jks", "pkcs12")) {
            KeyStore node = emptyStore(type);
            node.setKeyEntry("node", key("node"), PASSWORD.toCharArray(), chain("node"));
            save(node, directory.resolve("node." + type));
            KeyStore authorities = emptyStore(type);
            authorities.setCertificateEntry("ca", chain("ca")[0]);
            save(authorities, directory.resolve("trust." + type));
            trust.init(authorities);
        }
        String authority = pem("CERTIFICATE", chain("ca")[0].getEncoded());
        Files.writeString(directory.resolve("trust.pem"), authority);
        Files.writeString(
                directory.resolve("node.pem"),
                pem("PRIVATE KEY", key("node").getEncoded())
                        + pem("CERTIFICATE", chain("node")[0].getEncoded())
                        + authority);
    }

    /** A new context each time, so that no session is resumed. An empty {@code alias} presents no certificate. */
    SSLContext context(String alias) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        KeyManager[] own = alias.isEmpty()
                ? new KeyManager[0]
                : new KeyManager[] {new FixedKey(key(alias), List.of(chain(alias)))};
        context.init(own, trust.getTrustManagers(), null);
        return context;
    }

    private PrivateKey key(String alias) throws GeneralSecurityException {
        return (PrivateKey) keys.getKey(alias, PASSWORD.toCharArray());
    }

    private X509Certificate[] chain(String alias) throws GeneralSecurityException {
        return Arrays.stream(keys.getCertificateChain(alias))
                .map(X509Certificate.class::cast)
                .toArray(X509Certificate[]::new);
    }

    private void generate(String alias, String subject, String... options) {
        var line = new ArrayList<>(List.of("-genkeypair"));
        line.addAll(List.of("-alias", alias, "-dname", subject, "-keyalg", "EC", "-groupname", "secp256r1"));
        line.addAll(List.of("-validity", "30", "-keystore", all.toString(), "-storepass", PASSWORD));
        line.addAll(List.of(options));
        Keytool.run(line);
    }

    private static KeyStore emptyStore(String type) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        return store;
    }

    private static void save(KeyStore store, Path file) throws IOException, GeneralSecurityException {
        try (var out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
    }

    private static String pem(String label, byte[] bytes) {
        var encoder = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, encoder.encodeToString(bytes), label);
    }

    /** Presents its certificate even if the server asks for another issuer's. */
    private record FixedKey(PrivateKey key, List<X509Certificate> chain) implements X509KeyManager {
        @Override
        public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return List.of(types).contains(key.getAlgorithm()) ? "key" : null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain.toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[] {"key"};
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return null;
        }
    }
}
