package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Configures two additional listeners on every broker, where clients authenticate with SCRAM and need ACLs: one
 * SASL_SSL and one SASL_PLAINTEXT. The settings work for Apache Kafka too.
 *
 * @param keys an output directory of {@code odradek-keys.sh}
 */
public record SecureListeners(Path keys) {
    public static final String USER = "admin";

    /** Certificates are not secret, but Java requires a truststore password. */
    private static final String TRUSTSTORE_PASSWORD = "changeit";

    private static final Pattern PASSWORD = Pattern.compile("name=" + USER + ",password=([^\\]]+)");

    /**
     * Generates the keys unless they exist.
     *
     * @param odradek an Odradek distribution for the script, whichever distribution the nodes run
     */
    public static SecureListeners with(Path keys, Distribution odradek) {
        Path directory = keys.toAbsolutePath();
        if (!Files.exists(directory.resolve("client.properties"))) {
            Command.of(odradek.script("odradek-keys.sh").toString(), directory.toString(), "localhost,127.0.0.1")
                    .run()
                    .ok();
        }
        return new SecureListeners(directory);
    }

    /** The lines that the nodes' {@code server.properties} need for these listeners. */
    public Map<String, String> settings() {
        String addresses = "PLAINTEXT://127.0.0.1:{port},SEALED://127.0.0.1:%d{node},NAMED://127.0.0.1:%d{node}"
                .formatted(portPrefix(), portPrefix());
        var all = new HashMap<String, String>();
        load("node-1.properties").forEach((key, value) -> {
            if (key.toString().startsWith("ssl.")) {
                all.put(key.toString(), value.toString());
            }
        });
        all.put("listeners", addresses + ",CONTROLLER://127.0.0.1:{controller}");
        all.put("advertised.listeners", addresses);
        all.put(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SEALED:SASL_SSL,NAMED:SASL_PLAINTEXT");
        all.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        for (String listener : List.of("sealed", "named")) {
            all.put(
                    "listener.name." + listener + ".scram-sha-512.sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required;");
        }
        all.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        all.put("super.users", "User:ANONYMOUS");
        return all;
    }

    /** A listener's port without its last digit, which is the node id. */
    private static int portPrefix() {
        return Ports.freeTen();
    }

    /** Creates {@link #USER} and grants it access to all topics, groups and transactional ids. */
    public void createUser(ProcessCluster cluster) throws Exception {
        cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        USER, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password())))
                .all()
                .get();
        cluster.admin()
                .createAcls(
                        List.of(all(ResourceType.TOPIC), all(ResourceType.GROUP), all(ResourceType.TRANSACTIONAL_ID)))
                .all()
                .get();
    }

    private static AclBinding all(ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:" + USER, "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    public String password() {
        try {
            return PASSWORD.matcher(Files.readString(keys.resolve("users")))
                    .results()
                    .map((MatchResult found) -> found.group(1))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The client settings as environment variables, for programs in any language: the credentials, and the CA as PEM
     * and as a Java truststore.
     */
    public Map<String, String> environment() {
        Path trusted = keys.resolve("trusted.p12");
        try (var out = Files.newOutputStream(trusted)) {
            truststore().store(out, TRUSTSTORE_PASSWORD.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        return Map.of(
                "MATRIX_USER",
                USER,
                "MATRIX_PASSWORD",
                password(),
                "MATRIX_SIGNER",
                keys.resolve("signer.pem").toString(),
                "MATRIX_TRUSTED",
                trusted.toString());
    }

    /** A truststore with the CA certificate. */
    public KeyStore truststore() throws IOException, GeneralSecurityException {
        try (var pem = Files.newInputStream(keys.resolve("signer.pem"))) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry(
                    "signer", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            return store;
        }
    }

    /** The settings of Java clients: a file for {@code --command-config}. */
    public Path client() {
        return keys.resolve("client.properties");
    }

    /** The content of {@link #client}. */
    public Properties clientSettings() {
        return load("client.properties");
    }

    private Properties load(String file) {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(keys.resolve(file))) {
            properties.load(reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    /** The bootstrap servers of the SASL_SSL listener. */
    public static String bootstrap(ProcessCluster cluster) {
        return bootstrap(cluster, "SEALED://");
    }

    /**
     * The bootstrap servers of the SASL_PLAINTEXT listener. Clients use the same settings except for
     * {@code security.protocol}.
     */
    public static String plaintextBootstrap(ProcessCluster cluster) {
        return bootstrap(cluster, "NAMED://");
    }

    private static String bootstrap(ProcessCluster cluster, String listener) {
        return cluster.nodes().stream()
                .map(node -> String.valueOf(node.config().properties().get("advertised.listeners")))
                .flatMap(all -> Stream.of(all.split(",", -1)))
                .filter(address -> address.startsWith(listener))
                .map(address -> address.substring(listener.length()))
                .collect(Collectors.joining(","));
    }
}
