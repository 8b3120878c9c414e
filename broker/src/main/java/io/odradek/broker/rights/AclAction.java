package io.odradek.broker.rights;

import io.odradek.controller.image.config.ConfigKey;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * What a request needs.
 *
 * @param name of the resource; null for any one of its type
 * @param deniedError what a client hears that lacks it
 * @param alternative serves as well
 */
record AclAction(
        AclOperation operation,
        AclResourceType resource,
        @Nullable String name,
        ErrorCode deniedError,
        @Nullable AclAction alternative) {

    /** What the cluster's brokers have, and no ACL gives. */
    static final AclAction BROKER_ONLY = new AclAction(AclOperation.CLUSTER_ACTION, AclResourceType.CLUSTER, "brokers");

    AclAction(AclOperation operation, AclResourceType resource, @Nullable String name) {
        this(operation, resource, name, resource.deniedError(), null);
    }

    AclAction or(AclAction other) {
        return new AclAction(operation, resource, name, deniedError, other);
    }

    /** The operation on the resource alone, as an authorizer decides it. */
    AclAction withoutAlternative() {
        return new AclAction(operation, resource, name);
    }

    AclAction deniedAs(ErrorCode error) {
        return new AclAction(operation, resource, name, error, alternative);
    }

    /** Who lacks it, and the command that gives it. */
    String deniedMessage(String principal) {
        String resourceArgument = resource == AclResourceType.CLUSTER ? "" : " " + quoted(name == null ? "*" : name);
        return "%s may not do that. To allow it: kafka-acls.sh --add --allow-principal %s --operation %s --%s%s"
                .formatted(ConfigKey.displayValue(principal), quoted(principal), operation, resource.option(), resourceArgument);
    }

    /** For a shell. */
    private static String quoted(String text) {
        return "'" + ConfigKey.displayValue(text).replace("'", "'\\''") + "'";
    }

    @Override
    public String toString() {
        return resource == AclResourceType.CLUSTER
                ? operation + " on the cluster"
                : "%s on %s %s".formatted(operation, resource.option(), name == null ? "*" : AuditText.quoted(name));
    }
}
