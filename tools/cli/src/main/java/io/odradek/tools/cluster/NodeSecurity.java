package io.odradek.tools.cluster;

import java.util.Map;

/** What a broker's DescribeConfigs response says about its security. */
public record NodeSecurity(Map<String, String> configs) {
    public static final String AUDIT_ONLY = "authorizer.audit.only";
    public static final String ALLOW_PLAINTEXT = "controller.listener.allow.plaintext";

    public NodeSecurity {
        configs = Map.copyOf(configs);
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

    public boolean hasAuthorizer() {
        return !text("authorizer.class.name").isEmpty();
    }
}
