package io.odradek.broker.rights;

import io.odradek.controller.image.config.ConfigKey;
import io.odradek.wire.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * What a request needs.
 *
 * @param name of the resource; null for any one of its type
 * @param refusal what a client hears that lacks it
 * @param instead serves as well
 */
record Right(
        Operation operation,
        Resource resource,
        @Nullable String name,
        ErrorCode refusal,
        @Nullable Right instead) {

    /** What the cluster's brokers have, and no ACL gives. */
    static final Right OF_BROKERS = new Right(Operation.CLUSTER_ACTION, Resource.CLUSTER, "brokers");

    Right(Operation operation, Resource resource, @Nullable String name) {
        this(operation, resource, name, resource.refusal(), null);
    }

    Right or(Right other) {
        return new Right(operation, resource, name, refusal, other);
    }

    /** The operation on the resource alone, as an authorizer decides it. */
    Right action() {
        return new Right(operation, resource, name);
    }

    Right refusedAs(ErrorCode error) {
        return new Right(operation, resource, name, error, instead);
    }

    /** Who lacks it, and the command that gives it. */
    String missing(String principal) {
        String of = resource == Resource.CLUSTER ? "" : " " + quoted(name == null ? "*" : name);
        return "%s may not do that. To allow it: kafka-acls.sh --add --allow-principal %s --operation %s --%s%s"
                .formatted(ConfigKey.shown(principal), quoted(principal), operation, resource.option(), of);
    }

    /** For a shell. */
    private static String quoted(String text) {
        return "'" + ConfigKey.shown(text).replace("'", "'\\''") + "'";
    }

    @Override
    public String toString() {
        return resource == Resource.CLUSTER
                ? operation + " on the cluster"
                : "%s on %s %s".formatted(operation, resource.option(), name == null ? "*" : AuditText.quoted(name));
    }
}
