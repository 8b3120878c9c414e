package io.odradek.broker.rights;

import java.util.function.Predicate;

/** What one client may do at one moment. */
final class ClientPermissions {
    private final String principal;
    private final boolean superUser;
    private final boolean broker;
    private final Predicate<AclAction> authorizer;

    /**
     * By ACLs.
     *
     * @param broker whether it is one of the cluster's
     */
    ClientPermissions(Authorizer.Policy policy, AclIndex acls, String principal, String host, boolean broker) {
        this(
                principal,
                policy.superUsers().contains(principal),
                broker,
                action -> acls.allows(principal, host, action, policy.allowEveryoneIfNoAcl()));
    }

    /** @param authorizer decides a right by itself, without its alternative */
    ClientPermissions(String principal, boolean superUser, boolean broker, Predicate<AclAction> authorizer) {
        this.principal = principal;
        this.superUser = superUser;
        this.broker = broker;
        this.authorizer = authorizer;
    }

    /** Whether no ACL counts for it. */
    boolean isSuperUser() {
        return superUser;
    }

    boolean has(AclAction action) {
        AclAction alternative = action.alternative();
        return superUser || allows(action) || (alternative != null && allows(alternative));
    }

    /** By which the client has {@code action}: that itself, or its alternative. */
    AclAction granted(AclAction action) {
        AclAction alternative = action.alternative();
        return alternative == null || superUser || allows(action) ? action : alternative;
    }

    /** Such as {@code User:anna}. */
    String principal() {
        return principal;
    }

    private boolean allows(AclAction action) {
        if (action.resource() == AclResourceType.USER && principal.equals(action.name())) {
            return true; // To everybody his own tokens.
        }
        if (broker && action.operation() == AclOperation.CLUSTER_ACTION) {
            return true;
        }
        if (action.equals(AclAction.BROKER_ONLY)) {
            return false;
        }
        return authorizer.test(action);
    }

    /** Those of {@code operations}, bits of Kafka's codes, that it may do (KIP-430). */
    int authorizedOperations(int operations, AclResourceType resource, String name) {
        if (superUser || operations < 0) { // Not asked for.
            return operations;
        }
        int allowed = 0;
        for (AclOperation operation : AclOperation.values()) {
            int bit = 1 << operation.code();
            if ((operations & bit) != 0 && has(new AclAction(operation, resource, name))) {
                allowed |= bit;
            }
        }
        return allowed;
    }
}
