package io.odradek.broker.rights;

/** What one client may do, by the ACLs of one moment. Immutable. */
final class Rights {
    private final Authority.Policy policy;
    private final AclIndex acls;
    private final String principal;
    private final String host;
    private final boolean everything;
    private final boolean broker;

    /**
     * @param broker whether it is one of the cluster's
     */
    Rights(Authority.Policy policy, AclIndex acls, String principal, String host, boolean broker) {
        this.policy = policy;
        this.acls = acls;
        this.principal = principal;
        this.host = host;
        this.everything = policy.superUsers().contains(principal);
        this.broker = broker;
    }

    /** Whether no ACL counts for it. */
    boolean areAll() {
        return everything;
    }

    boolean has(Right right) {
        Right instead = right.instead();
        return everything || allows(right) || (instead != null && allows(instead));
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
        return acls.allows(principal, host, right, policy.openByDefault());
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
