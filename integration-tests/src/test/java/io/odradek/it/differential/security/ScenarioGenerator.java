package io.odradek.it.differential.security;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a node's listeners, TLS, SASL and authorizer settings from a seed. */
final class ScenarioGenerator {
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String PLAIN = SECURITY + "plain.PlainLoginModule required";
    private static final String SCRAM = SECURITY + "scram.ScramLoginModule required";
    private static final String NODE_LOGIN = " username=\"node\" password=\"node-secret\"";
    private static final String NODE_USERS = "User:node;User:CN=node";

    /** Settings that Apache Kafka refuses to start with, given an SSL listener L1 and a SASL listener L2 with PLAIN. */
    private static final List<String> MISTAKES = List.of(
            "listener.name.l1.ssl.keystore.location={keys}/absent",
            "listener.name.l1.ssl.keystore.type=JKS\nlistener.name.l1.ssl.keystore.location={keys}/node.jks\n"
                    + "listener.name.l1.ssl.keystore.password=wrong",
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT",
            "ssl.client.auth=true",
            "ssl.principal.mapping.rules=RULE:nonsense",
            "ssl.engine.factory.class=com.example.Absent",
            "principal.builder.class=com.example.Absent",
            "authorizer.class.name=com.example.Absent",
            "create.topic.policy.class.name=com.example.Absent",
            "alter.config.policy.class.name=com.example.Absent",
            "listener.name.l2.plain.sasl.server.callback.handler.class=com.example.Absent",
            "listener.name.l2.plain.sasl.jaas.config=" + PLAIN + " user_anna=\"anna-secret\"",
            "max.connections.per.ip.overrides=127.0.0.2");

    private final SplittableRandom random;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> protocols = new LinkedHashMap<>();
    private final StringBuilder jaas = new StringBuilder();
    private String apacheOnly = "";

    private ScenarioGenerator(long seed) {
        random = new SplittableRandom(seed);
    }

    static Scenario generate(long seed) {
        return new ScenarioGenerator(seed).scenario("seed-" + seed, "");
    }

    /** One scenario for each mistake, always from the same seed. */
    static Stream<Scenario> withMistakes() {
        return IntStream.range(0, MISTAKES.size())
                .mapToObj(i -> new ScenarioGenerator(1).scenario("mistake-" + i, MISTAKES.get(i)));
    }

    private Scenario scenario(String name, String mistake) {
        stores();
        maybe("ssl.client.auth", "none", "requested", "required");
        maybe(
                "ssl.principal.mapping.rules",
                "DEFAULT",
                "RULE:^CN=([^,]+).*$/$1/L",
                "RULE:^CN=(.*),O=Shop$/$1/L,DEFAULT");
        maybe("ssl.endpoint.identification.algorithm", "", "https");
        maybe("max.connections.per.ip.overrides", Client.SECOND_ADDRESS + ":0", Client.SECOND_ADDRESS + ":100");
        settings.put("connection.failed.authentication.delay.ms", pick("0", "5"));
        boolean nodeIsAnonymous = controllerListener();
        interBrokerListener();
        clientListener("L1", "SSL", "");
        clientListener("L2", pick("SASL_PLAINTEXT", "SASL_SSL"), "PLAIN");
        clientListener("L3", pick("SASL_PLAINTEXT", "SASL_SSL"), Client.OAUTHBEARER);
        clientListener("L_4", pick("PLAINTEXT", "SSL", "SASL_SSL"), pick("SCRAM-SHA-256", "SCRAM-SHA-512"));
        authorizer(nodeIsAnonymous);
        String disabled = pick("", "", "TLSv1.2", "AES_128_GCM");
        List<String> listeners = new ArrayList<>();
        protocols.keySet().forEach(listener -> listeners.add(listener + "://127.0.0.1:{ports}" + listeners.size()));
        settings.put("listeners", String.join(",", listeners));
        settings.put("listener.security.protocol.map", join(protocols, ":", ","));
        return new Scenario(
                name,
                join(settings, "=", "\n") + "\n" + mistake,
                apacheOnly,
                jaas.toString(),
                disabled.isEmpty() ? "" : "jdk.tls.disabledAlgorithms=SSLv3, TLSv1, TLSv1.1, " + disabled,
                "",
                !mistake.isEmpty(),
                AclGenerator.generate(random));
    }

    /** Returns whether the node is ANONYMOUS at its own controller. */
    private boolean controllerListener() {
        String protocol = pick("PLAINTEXT", "SSL", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
        protocols.put(Scenario.CONTROLLER, protocol);
        String prefix = prefix(Scenario.CONTROLLER);
        if (protocol.equals("SSL")) {
            settings.put(prefix + "ssl.client.auth", pick("required", "requested"));
        } else if (protocol.startsWith("SASL")) {
            settings.put("sasl.mechanism.controller.protocol", "PLAIN");
            settings.put(prefix + "sasl.enabled.mechanisms", "PLAIN");
            jaas(Scenario.CONTROLLER, Map.of("PLAIN", PLAIN + NODE_LOGIN + " user_node=\"node-secret\";"));
        }
        return protocol.equals("PLAINTEXT");
    }

    private void interBrokerListener() {
        String protocol = pick("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
        protocols.put("INTERNAL", protocol);
        settings.put("inter.broker.listener.name", "INTERNAL");
        if (protocol.startsWith("SASL")) {
            String mechanism = pick("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512");
            settings.put("sasl.mechanism.inter.broker.protocol", mechanism);
            settings.put("sasl.enabled.mechanisms", mechanism);
            String entry = mechanism.equals("PLAIN")
                    ? PLAIN + NODE_LOGIN + " user_node=\"node-secret\"" + users()
                    : SCRAM + NODE_LOGIN;
            jaas("INTERNAL", Map.of(mechanism, entry + ";"));
        }
    }

    /** A SASL listener offers {@code mechanism} and perhaps others. */
    private void clientListener(String name, String protocol, String mechanism) {
        protocols.put(name, protocol);
        String prefix = prefix(name);
        if (protocol.endsWith("SSL")) {
            maybe(prefix + "ssl.client.auth", "none", "requested", "required");
            maybe(prefix + "ssl.enabled.protocols", "TLSv1.3", "TLSv1.2,TLSv1.3");
            maybe(prefix + "ssl.cipher.suites", "TLS_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
            maybe(prefix + "ssl.principal.mapping.rules", "DEFAULT", "RULE:^CN=([^,]+).*$/$1/L");
        }
        if (!protocol.startsWith("SASL")) {
            return;
        }
        Map<String, String> entries = new LinkedHashMap<>();
        for (String offered : List.of(mechanism, pick(mechanism, "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"))) {
            entries.put(
                    offered,
                    switch (offered) {
                        case "PLAIN" -> PLAIN + users() + ";";
                        case Client.OAUTHBEARER -> SECURITY + "oauthbearer.OAuthBearerLoginModule required;";
                        default -> SCRAM + ";";
                    });
        }
        settings.put(prefix + "sasl.enabled.mechanisms", String.join(",", entries.keySet()));
        jaas(name, entries);
        if (entries.containsKey(Client.OAUTHBEARER)) {
            oauth(prefix);
        }
    }

    private void oauth(String prefix) {
        settings.put(
                prefix + "oauthbearer.sasl.server.callback.handler.class",
                SECURITY + "oauthbearer.OAuthBearerValidatorCallbackHandler");
        String keys = pick("", prefix) + "sasl.oauthbearer.";
        settings.put(keys + "jwks.endpoint.url", "file:{keys}/jwks.json");
        for (String claim : List.of("audience", "issuer")) {
            int choice = random.nextInt(3);
            if (choice != 0) {
                settings.put(keys + "expected." + claim, claim.equals("issuer") ? Tokens.ISSUER : Tokens.AUDIENCE);
            }
            if (choice != 1) {
                settings.put(keys + "allow.unverified." + claim, "true");
            }
        }
    }

    private String users() {
        return " user_admin=\"admin-secret\" user_anna=\"anna-secret\""
                + pick("", " /* a comment */ \"user_otto@example.com\"=\"otto-secret\"");
    }

    /** Puts a listener's entries, given by mechanism, into its properties or into the JAAS file. */
    private void jaas(String listener, Map<String, String> entries) {
        // Apache Kafka's token validator wants a section to itself.
        boolean fitsSection = entries.size() == 1 || !entries.containsKey(Client.OAUTHBEARER);
        if (random.nextInt(3) == 0 && fitsSection) {
            jaas.append("// Listener %s\n%s.KafkaServer {\n  %s\n};\n"
                    .formatted(listener, listener.toLowerCase(Locale.ROOT), String.join("\n  ", entries.values())));
        } else {
            entries.forEach((mechanism, entry) ->
                    settings.put(prefix(listener) + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config", entry));
        }
    }

    private void stores() {
        for (String store : List.of("keystore", "truststore")) {
            String type = pick("JKS", "PKCS12", "PEM");
            String file = store.equals("keystore") ? "{keys}/node." : "{keys}/trust.";
            settings.put("ssl." + store + ".type", type);
            settings.put("ssl." + store + ".location", file + type.toLowerCase(Locale.ROOT));
            if (!type.equals("PEM")) {
                settings.put("ssl." + store + ".password", Keys.PASSWORD);
            }
        }
    }

    private void authorizer(boolean nodeIsAnonymous) {
        if (random.nextInt(6) == 0) {
            return;
        }
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        maybe("allow.everyone.if.no.acl.found", "true", "false");
        boolean open = "true".equals(settings.get("allow.everyone.if.no.acl.found"));
        String administrators = "User:admin;User:CN=admin;" + NODE_USERS;
        if (nodeIsAnonymous && !open) {
            settings.put("super.users", administrators + ";User:ANONYMOUS");
        } else if (random.nextInt(4) == 0) {
            apacheOnly = "super.users=" + NODE_USERS;
        } else {
            settings.put("super.users", administrators);
        }
    }

    private void maybe(String key, String... values) {
        if (random.nextBoolean()) {
            settings.put(key, pick(values));
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private static String join(Map<String, String> pairs, String within, String between) {
        return pairs.entrySet().stream()
                .map(pair -> pair.getKey() + within + pair.getValue())
                .collect(Collectors.joining(between));
    }
}
