package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The TLS config keys of SSL and SASL_SSL listeners. Each can also be set as {@code listener.name.NAME.KEY}. */
public final class TlsKeys {
    private TlsKeys() {}

    private static final ValueRule<String> STORE = new ValueRule<>(
            "JKS, PKCS12, PEM or another type that the JDK supports",
            text -> text.toUpperCase(Locale.ROOT),
            text -> text);

    public static final ConfigKey<String> KEYSTORE_TYPE = key(
            "ssl.keystore.type",
            ConfigType.STRING,
            "JKS",
            STORE,
            "The keystore's file format. A PEM file holds the private key, followed by the" + " certificate chain.");
    public static final ConfigKey<String> KEYSTORE = ofString(
            "ssl.keystore.location",
            "",
            "The keystore file with this node's private key and certificate. A replaced file is"
                    + " reloaded within 10 s.");
    public static final ConfigKey<String> KEYSTORE_PASSWORD =
            password("ssl.keystore.password", "The password of the keystore file.");
    public static final ConfigKey<String> KEY_PASSWORD =
            password("ssl.key.password", "The password of the private key, if it has its own.");
    public static final ConfigKey<String> KEYSTORE_CHAIN = password(
            "ssl.keystore.certificate.chain", "The certificate chain in PEM format, instead of a keystore file.");
    public static final ConfigKey<String> KEYSTORE_KEY =
            password("ssl.keystore.key", "The private key in PEM format, instead of a keystore file.");
    public static final ConfigKey<String> TRUSTSTORE_TYPE =
            key("ssl.truststore.type", ConfigType.STRING, "JKS", STORE, "The truststore's file format.");
    public static final ConfigKey<String> TRUSTSTORE = ofString(
            "ssl.truststore.location",
            "",
            "The truststore file with the CA certificates for clients and other nodes; if empty,"
                    + " the JDK's default truststore.");
    public static final ConfigKey<String> TRUSTSTORE_PASSWORD =
            password("ssl.truststore.password", "The password of the truststore file.");
    public static final ConfigKey<String> TRUSTSTORE_CERTIFICATES = password(
            "ssl.truststore.certificates", "The trusted certificates in PEM format, instead of a truststore file.");
    public static final ConfigKey<String> CLIENT_AUTH = key(
            "ssl.client.auth",
            ConfigType.STRING,
            "none",
            ValueRule.oneOf("required", "requested", "none"),
            "Whether clients present a certificate. On an SSL listener it gives their principal. A SASL_SSL listener uses only the listener-prefixed key, and an SSL controller listener always requires a certificate.");
    public static final ConfigKey<List<String>> PROTOCOLS = key(
            "ssl.enabled.protocols",
            ConfigType.LIST,
            "TLSv1.2,TLSv1.3",
            ValueRule.list(),
            "The enabled TLS versions. Versions before TLSv1.2 are ignored.");
    public static final ConfigKey<List<String>> CIPHER_SUITES = key(
            "ssl.cipher.suites",
            ConfigType.LIST,
            "",
            ValueRule.list(),
            "The enabled cipher suites, by their JDK names; if empty, the TLS library's defaults."
                    + " A TLS version for which no suite is listed is disabled.");
    public static final ConfigKey<String> PRINCIPAL_RULES = ofString(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            "Maps a certificate's distinguished name to a user: RULE:PATTERN/NAME/, optionally"
                    + " followed by U or L for upper or lower case; DEFAULT is the whole name. The first"
                    + " matching rule applies.");
    public static final ConfigKey<String> ENDPOINT_CHECK = key(
            "ssl.endpoint.identification.algorithm",
            ConfigType.STRING,
            "https",
            ValueRule.oneOf("https", ""),
            "Enables host name verification of other nodes' certificates; empty disables it.");

    public static final ConfigKey<String> CONTEXT_PROTOCOL = key(
            "ssl.protocol",
            ConfigType.STRING,
            "TLSv1.3",
            ValueRule.oneOf("TLSv1.3", "TLSv1.2", "TLS", "SSL"),
            "TLSv1.2 limits this node's outgoing connections to that version. Listeners follow ssl.enabled.protocols.");
    public static final ConfigKey<String> PROVIDER = key(
            "ssl.provider",
            ConfigType.STRING,
            "",
            ValueRule.oneOf("SunJSSE", ""),
            "SunJSSE selects the JDK's TLS instead of BoringSSL. Other providers are refused.");
    public static final ConfigKey<String> KEY_MANAGER = key(
            "ssl.keymanager.algorithm",
            ConfigType.STRING,
            "SunX509",
            ValueRule.oneOf("SunX509", "NewSunX509", "PKIX"),
            "Each value selects the first private key of the keystore.");
    public static final ConfigKey<String> TRUST_MANAGER = key(
            "ssl.trustmanager.algorithm",
            ConfigType.STRING,
            "PKIX",
            ValueRule.oneOf("PKIX", "SunPKIX", "X509", "X.509", "SunX509"),
            "The JDK algorithm that validates the certificates of peers.");
    public static final ConfigKey<String> SECURE_RANDOM = ofString(
            "ssl.secure.random.implementation",
            "",
            "The JDK's SecureRandom algorithm for handshakes. Setting it selects the JDK's TLS instead of BoringSSL.");
    public static final ConfigKey<String> ENGINE_FACTORY = key(
            "ssl.engine.factory.class",
            ConfigType.STRING,
            "",
            ValueRule.oneOf("org.apache.kafka.common.security.ssl.DefaultSslEngineFactory", ""),
            "Only Apache Kafka's default is accepted; it stands for the built-in TLS.");
    public static final ConfigKey<String> SECURITY_PROVIDERS = key(
            "security.providers",
            ConfigType.STRING,
            "",
            new ValueRule<>("nothing", TlsKeys::noProviders, text -> text),
            "Must be empty: security providers are not loaded from the configuration.");
    public static final ConfigKey<Boolean> ALLOW_DN_CHANGES = ofBoolean(
            "ssl.allow.dn.changes",
            false,
            "Whether a keystore set by kafka-configs.sh may have another distinguished name than the current one.");
    public static final ConfigKey<Boolean> ALLOW_SAN_CHANGES = ofBoolean(
            "ssl.allow.san.changes",
            false,
            "Whether a keystore set by kafka-configs.sh may have other subject alternative names than the current one.");

    /** The keys that can be changed at run time, for one listener of one broker. */
    private static final List<ConfigKey<?>> STORES = List.of(
            KEYSTORE_TYPE,
            KEYSTORE,
            KEYSTORE_PASSWORD,
            KEY_PASSWORD,
            KEYSTORE_CHAIN,
            KEYSTORE_KEY,
            TRUSTSTORE_TYPE,
            TRUSTSTORE,
            TRUSTSTORE_PASSWORD,
            TRUSTSTORE_CERTIFICATES);

    private static final Pattern PREFIXED = Pattern.compile("listener\\.name\\.[^.A-Z]+\\.(.+)");

    public static final List<ConfigKey<?>> ALL = List.of(
            KEYSTORE_TYPE,
            KEYSTORE,
            KEYSTORE_PASSWORD,
            KEY_PASSWORD,
            KEYSTORE_CHAIN,
            KEYSTORE_KEY,
            TRUSTSTORE_TYPE,
            TRUSTSTORE,
            TRUSTSTORE_PASSWORD,
            TRUSTSTORE_CERTIFICATES,
            CLIENT_AUTH,
            PROTOCOLS,
            CIPHER_SUITES,
            PRINCIPAL_RULES,
            ENDPOINT_CHECK,
            CONTEXT_PROTOCOL,
            PROVIDER,
            KEY_MANAGER,
            TRUST_MANAGER,
            SECURE_RANDOM,
            ENGINE_FACTORY,
            SECURITY_PROVIDERS,
            ALLOW_DN_CHANGES,
            ALLOW_SAN_CHANGES);

    /** The key that {@code listener.name.NAME.KEY} stands for, under that name; null if it is none of these. */
    public static @Nullable ConfigKey<?> ofListener(String name) {
        Matcher prefixed = PREFIXED.matcher(name);
        if (!prefixed.matches()) {
            return null;
        }
        for (ConfigKey<?> key : ALL) {
            if (key.name().equals(prefixed.group(1))) {
                return STORES.contains(key) ? key.named(name).dynamic() : key.named(name);
            }
        }
        return null;
    }

    private static String noProviders(String text) {
        if (!text.isEmpty()) {
            throw new IllegalArgumentException(
                    "security providers are not loaded from the configuration; remove the key.");
        }
        return text;
    }

    /** The names of all these keys. */
    public static List<String> names() {
        return ALL.stream().map(ConfigKey::name).toList();
    }

    private static ConfigKey<String> password(String name, String doc) {
        return key(name, ConfigType.PASSWORD, "", ValueRule.text(), doc);
    }
}
