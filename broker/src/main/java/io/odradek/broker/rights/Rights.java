package io.odradek.broker.rights;

import java.util.function.Predicate;

/** What one client may do at one moment. */
final class Rights {
    private final String principal;
    private final boolean everything;
    private final boolean broker;
    private final Predicate<Right> authorizer;

    /**
     * By ACLs.
     *
     * @param broker whether it is one of the cluster's
     */
    Rights(Authority.Policy policy, AclIndex acls, String principal, String host, boolean broker) {
        this(
                principal,
                policy.superUsers().contains(principal),
                broker,
                right -> acls.allows(principal, host, right, policy.openByDefault()));
    }

    /** @param authorizer decides a right by itself, without its alternative */
    Rights(String principal, boolean everything, boolean broker, Predicate<Right> authorizer) {
        this.principal = principal;
        this.everything = everything;
        this.broker = broker;
        this.authorizer = authorizer;
    }

    /** Whether no ACL counts for it. */
    boolean areAll() {
        return everything;
    }

    boolean has(Right right) {
        Right instead = right.instead();
        return everything || allows(right) || (instead != null && allows(instead));
    }

    /** By which the client has {@code right}: that itself, or its alternative. */
    Right granted(Right right) {
        Right instead = right.instead();
        return instead == null || everything || allows(right) ? right : instead;
    }

    /** Such as {@code User:anna}. */
    String principal() {
        return principal;
    }

    private boolean allows(Right right) {
        if (right.resource() == Resource.USER && principal.equals(right.name())) {
            return true; // To everybody his own tokens.
        }
        if (broker && right.operation() == Operation.CLUSTER_ACTION) {
            return true;
        }
        if (right.equals(Right.OF_BROKERS)) {
            return false;
        }
        return authorizer.test(right);
    }

    /** Those of {@code operations}, bits of Kafka's codes, that it may do (KIP-430). */
    int among(int operations, Resource resource, String name) {
        if (everything || operations < 0) { // Not asked for.
            return operations;
        }
        int allowed = 0;
        for (Operation operation : Operation.values()) {
            int bit = 1 << operation.code();
            if ((operations & bit) != 0 && has(new Right(operation, resource, name))) {
                allowed |= bit;
            }
        }
        return allowed;
    }
}
