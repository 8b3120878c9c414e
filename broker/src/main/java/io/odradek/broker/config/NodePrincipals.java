package io.odradek.broker.config;

import io.odradek.controller.image.config.SecurityKeys;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** As whom the cluster's nodes show themselves, each by its id: {@code node.principal}. Immutable. */
public final class NodePrincipals {
    private static final String USER = "User:";
    private static final String ID = "{id}";

    private final String template;
    private final Pattern anyNode;

    private NodePrincipals(String template) {
        this.template = template;
        this.anyNode = Pattern.compile(Arrays.stream(template.split(Pattern.quote(ID), -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("\\d+")));
    }

    /** Empty where the configuration names nobody. */
    public static Optional<NodePrincipals> of(BrokerConfig config) {
        return Optional.of(config.get(SecurityKeys.NODE_PRINCIPAL))
                .filter(principal -> principal.startsWith(USER))
                .map(principal -> new NodePrincipals(principal.substring(USER.length())));
    }

    /** Whom node {@code id} is. */
    public String of(int id) {
        return template.replace(ID, Integer.toString(id));
    }

    /** Whether {@code user} is some node. */
    public boolean isNode(String user) {
        return anyNode.matcher(user).matches();
    }
}
