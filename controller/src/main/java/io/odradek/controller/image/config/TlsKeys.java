package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.key;
import static io.odradek.controller.image.config.ConfigKey.ofString;

import java.util.List;
import java.util.Locale;

/** How listeners that speak SSL or SASL_SSL encrypt, each also as {@code listener.name.NAME.KEY}. */
public final class TlsKeys {
    private TlsKeys() {}

    private static final ValueRule<String> STORE = new ValueRule<>(
            "JKS, PKCS12, PEM or another that the JDK knows", text -> text.toUpperCase(Locale.ROOT), text -> text);

    public static final ConfigKey<String> KEYSTORE_TYPE = key(
                    "ssl.keystore.type",
                    ConfigType.STRING,
                    "JKS",
                    STORE,
                    "Of the file in ssl.keystore.location. PEM: the private key, then its certificate and those that signed it.")
            .vital();
    public static final ConfigKey<String> KEYSTORE = ofString(
                    "ssl.keystore.location",
                    "",
                    "The file with this node's key and certificate. Exchanged, it takes effect within ten seconds.")
            .vital();
    public static final ConfigKey<String> KEYSTORE_PASSWORD =
            password("ssl.keystore.password", "Of the file in ssl.keystore.location.");
    public static final ConfigKey<String> KEY_PASSWORD =
            password("ssl.key.password", "Of the private key, where it has its own.");
    public static final ConfigKey<String> KEYSTORE_CHAIN =
            password("ssl.keystore.certificate.chain", "The certificate itself, in PEM, instead of a file.");
    public static final ConfigKey<String> KEYSTORE_KEY =
            password("ssl.keystore.key", "The private key itself, in PEM, instead of a file.");
    public static final ConfigKey<String> TRUSTSTORE_TYPE = key(
                    "ssl.truststore.type", ConfigType.STRING, "JKS", STORE, "Of the file in ssl.truststore.location.")
            .vital();
    public static final ConfigKey<String> TRUSTSTORE = ofString(
                    "ssl.truststore.location",
                    "",
                    "The file with the certificates that sign those of clients and other brokers; nothing: whoever the JDK trusts.")
            .vital();
    public static final ConfigKey<String> TRUSTSTORE_PASSWORD =
            password("ssl.truststore.password", "Of the file in ssl.truststore.location.");
    public static final ConfigKey<String> TRUSTSTORE_CERTIFICATES =
            password("ssl.truststore.certificates", "These certificates themselves, in PEM, instead of a file.");
    public static final ConfigKey<String> CLIENT_AUTH = key(
                    "ssl.client.auth",
                    ConfigType.STRING,
                    "none",
                    ValueRule.oneOf("required", "requested", "none"),
                    "Whether clients show a certificate, too. At listeners that speak SSL it says who they are.")
            .vital();
    public static final ConfigKey<List<String>> PROTOCOLS = key(
                    "ssl.enabled.protocols",
                    ConfigType.LIST,
                    "TLSv1.2,TLSv1.3",
                    ValueRule.list(),
                    "Versions of TLS. Older ones are passed over.")
            .vital();
    public static final ConfigKey<List<String>> CIPHER_SUITES = key(
                    "ssl.cipher.suites",
                    ConfigType.LIST,
                    "",
                    ValueRule.list(),
                    "The only cipher suites that are agreed on, by the JDK's names; nothing: the TLS library's defaults. A version of TLS for which none is named is not spoken.")
            .vital();
    public static final ConfigKey<String> PRINCIPAL_RULES = ofString(
                    "ssl.principal.mapping.rules",
                    "DEFAULT",
                    "How a certificate's name becomes a user's: RULE:PATTERN/NAME/, with U or L for upper or lower case behind it; DEFAULT is the whole name. The first that fits counts.")
            .vital();
    public static final ConfigKey<String> ENDPOINT_CHECK = key(
                    "ssl.endpoint.identification.algorithm",
                    ConfigType.STRING,
                    "https",
                    ValueRule.oneOf("https", ""),
                    "Whether a broker makes sure that another one's certificate is for the host that it reaches.")
            .vital();

    static final List<ConfigKey<?>> ALL = List.of(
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
            ENDPOINT_CHECK);

    /** Of all of them. */
    public static List<String> names() {
        return ALL.stream().map(ConfigKey::name).toList();
    }

    private static ConfigKey<String> password(String name, String doc) {
        return key(name, ConfigType.PASSWORD, "", ValueRule.text(), doc).vital();
    }
}
