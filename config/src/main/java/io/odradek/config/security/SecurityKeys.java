package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The config keys of SASL authentication, authorization and delegation tokens. */
public final class SecurityKeys {
    private static final String USERS = "users such as User:admin;User:broker";

    private SecurityKeys() {}

    private static final String[] MECHANISMS = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI"};

    public static final ConfigKey<List<String>> MECHANISMS_ENABLED = key(
            "sasl.enabled.mechanisms",
            ConfigType.LIST,
            "SCRAM-SHA-256,SCRAM-SHA-512",
            ValueRule.someOf(MECHANISMS),
            "The SASL mechanisms of SASL_SSL and SASL_PLAINTEXT listeners; per listener,"
                    + " listener.name.NAME.sasl.enabled.mechanisms. If unset, a listener with a Kerberos"
                    + " login module offers GSSAPI only.");
    public static final ConfigKey<String> MECHANISM_BETWEEN_BROKERS = key(
            "sasl.mechanism.inter.broker.protocol",
            ConfigType.STRING,
            "PLAIN",
            ValueRule.oneOf(MECHANISMS),
            "The SASL mechanism between brokers, if the inter-broker listener uses SASL_SSL or"
                    + " SASL_PLAINTEXT. If unset, GSSAPI if that listener offers it.");
    public static final ConfigKey<String> MECHANISM_TO_CONTROLLERS = key(
            "sasl.mechanism.controller.protocol",
            ConfigType.STRING,
            "GSSAPI",
            ValueRule.oneOf(MECHANISMS),
            "How nodes authenticate to controllers whose listener uses SASL_SSL or SASL_PLAINTEXT.");
    public static final ConfigKey<Long> REAUTHENTICATION_MS = ofLong(
                    "connections.max.reauth.ms",
                    0,
                    0,
                    "The SASL session lifetime, after which a client must re-authenticate (automatic"
                            + " since Kafka 2.2) or is disconnected; 0 disables re-authentication. Also with the"
                            + " prefix listener.name.NAME. or listener.name.NAME.MECHANISM.")
            .roundedUpTo(0);
    public static final ConfigKey<Integer> FAILURE_DELAY_MS = ofInt(
            "connection.failed.authentication.delay.ms",
            100,
            0,
            "The delay before a failed SASL authentication is reported and the connection is closed.");
    public static final ConfigKey<Integer> RECEIVE_BYTES = ofInt(
                    "sasl.server.max.receive.size",
                    64 << 10,
                    0,
                    "The maximum request size before SASL authentication completes.")
            .roundedUpTo(0);
    public static final ConfigKey<String> AUTHORIZER = AuthorizerKeys.CLASS_NAME;
    public static final ConfigKey<List<String>> SUPER_USERS = key(
            "super.users",
            ConfigType.STRING,
            "",
            new ValueRule<>(USERS, SecurityKeys::users, users -> String.join(";", users)),
            "Principals that are allowed every operation, regardless of ACLs.");
    public static final ConfigKey<Boolean> ALLOW_EVERYONE = ofBoolean(
            "allow.everyone.if.no.acl.found",
            false,
            "Whether all users may access a resource that has no ACLs; otherwise only super.users may.");
    public static final ConfigKey<String> NODE_PRINCIPAL = key(
            "node.principal",
            ConfigType.STRING,
            "",
            new ValueRule<>("a user such as User:node-{id}", SecurityKeys::user, text -> text),
            "Odradek's own: the principal that each node must authenticate as, with {id} for its"
                    + " node.id, so that no node can impersonate another.");

    public static final ConfigKey<String> TOKEN_SECRET = key(
            "delegation.token.secret.key",
            ConfigType.PASSWORD,
            "",
            ValueRule.text(),
            "The secret from which delegation token HMACs are derived; it must be the same on every"
                    + " broker and controller. Empty disables delegation tokens.");
    public static final ConfigKey<Long> TOKEN_LIFETIME_MS = ofLong(
            "delegation.token.max.lifetime.ms",
            604_800_000,
            1,
            "The maximum lifetime of a delegation token, including renewals. A client may request less.");
    public static final ConfigKey<Long> TOKEN_EXPIRY_MS = ofLong(
            "delegation.token.expiry.time.ms",
            86_400_000,
            1,
            "How long a delegation token is valid before it has to be renewed.");
    public static final ConfigKey<Long> TOKEN_CHECK_MS = ofLong(
            "delegation.token.expiry.check.interval.ms",
            3_600_000,
            1,
            "How often expired delegation tokens are removed. An expired token is rejected even before"
                    + " its removal.");

    public static final List<ConfigKey<?>> ALL = Stream.concat(
                    Stream.<ConfigKey<?>>of(
                            MECHANISMS_ENABLED,
                            MECHANISM_BETWEEN_BROKERS,
                            MECHANISM_TO_CONTROLLERS,
                            REAUTHENTICATION_MS,
                            FAILURE_DELAY_MS,
                            RECEIVE_BYTES,
                            AUTHORIZER,
                            AuthorizerKeys.AUDIT_ONLY,
                            SUPER_USERS,
                            ALLOW_EVERYONE,
                            NODE_PRINCIPAL,
                            TOKEN_SECRET,
                            TOKEN_LIFETIME_MS,
                            TOKEN_EXPIRY_MS,
                            TOKEN_CHECK_MS),
                    KerberosKeys.ALL.stream())
            .toList();

    private static List<String> users(String text) {
        return Arrays.stream(text.split(";", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .map(SecurityKeys::user)
                .toList();
    }

    private static String user(String text) {
        return text.isEmpty() || text.contains(":") ? text : "User:" + text;
    }
}
