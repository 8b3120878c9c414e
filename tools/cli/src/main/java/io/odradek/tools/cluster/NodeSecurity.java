package io.odradek.tools.cluster;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.jspecify.annotations.Nullable;

/** What a broker's DescribeConfigs response says about its security. */
public record NodeSecurity(Map<String, String> configs) {
    public static final String FEATURE = "security.version";
    public static final String AUDIT_ONLY = "authorizer.audit.only";
    public static final String ALLOW_PLAINTEXT = "controller.listener.allow.plaintext";

    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    public NodeSecurity {
        configs = Map.copyOf(configs);
    }

    /** Whether an Odradek cluster with these features has the lenient behaviours of releases 1 and 2 up to 0.5.0. */
    public static boolean isLegacy(FeatureMetadata features) {
        @Nullable FinalizedVersionRange level = features.finalizedFeatures().get(FEATURE);
        return level == null || level.maxVersionLevel() < 1;
    }

    /** Empty where the key is not set or not reported. */
    public String text(String key) {
        return configs.getOrDefault(key, "").strip();
    }

    public boolean isTrue(String key) {
        return text(key).equalsIgnoreCase("true");
    }

    /** False for Apache Kafka, and where the configuration could not be read. */
    public boolean isOdradek() {
        return configs.containsKey("log.flush.policy");
    }

    /** Whether it runs release 1 or 2, which report no {@code listener.name.*} key. */
    public boolean isEarlierRelease() {
        return isOdradek() && !configs.containsKey(AUDIT_ONLY);
    }

    public boolean hasAuthorizer() {
        return !text("authorizer.class.name").isEmpty();
    }

    /** Whether it enforces no ACL in a legacy cluster, although its settings ask for that. */
    public boolean ignoresAclsIfLegacy() {
        return isOdradek()
                && text("authorizer.class.name").equals(STANDARD_AUTHORIZER)
                && text("super.users").replace(";", "").isBlank()
                && !isTrue("allow.everyone.if.no.acl.found")
                && !isTrue(AUDIT_ONLY);
    }

    /** Whether its controller listener accepts plaintext in a legacy cluster, although it is set to SSL. */
    public boolean acceptsPlaintextIfLegacy() {
        return controllerProtocol().equals("SSL")
                && text(controllerClientAuthKey()).equalsIgnoreCase("requested")
                && !isTrue(ALLOW_PLAINTEXT)
                && isOdradek();
    }

    public String controllerClientAuthKey() {
        return "listener.name." + controllerListener().toLowerCase(Locale.ROOT) + ".ssl.client.auth";
    }

    /** Empty where the protocol map does not name the controller listener. */
    public String controllerProtocol() {
        return protocols().getOrDefault(controllerListener(), "");
    }

    private String controllerListener() {
        return items("controller.listener.names").findFirst().orElse("");
    }

    /** The security protocols of the listeners that it opens or connects to; an empty one for a listener that the map lacks. */
    public Map<String, String> listenerProtocols() {
        Map<String, String> protocols = protocols();
        Map<String, String> used = new TreeMap<>();
        Stream.concat(
                        items("listeners").map(listener -> listener.replaceFirst("://.*", "")),
                        items("controller.listener.names"))
                .forEach(name -> used.put(name, protocols.getOrDefault(name, "")));
        return used;
    }

    private Map<String, String> protocols() {
        Map<String, String> protocols = new HashMap<>();
        items("listener.security.protocol.map")
                .map(entry -> entry.split(":", 2))
                .filter(entry -> entry.length == 2)
                .forEach(entry -> protocols.put(entry[0].strip(), entry[1].strip()));
        return protocols;
    }

    private Stream<String> items(String key) {
        return Stream.of(text(key).toUpperCase(Locale.ROOT).split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty());
    }
}
