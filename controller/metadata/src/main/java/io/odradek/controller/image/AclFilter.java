package io.odradek.controller.image;

import io.odradek.controller.image.AccessImage.Acl;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An ACL binding filter with Kafka's numeric codes (KIP-140). Code 1 (ANY) and a null name, principal or host match
 * anything. Pattern type 2 (MATCH, KIP-290) selects every ACL that applies to the named resource: literal, wildcard or
 * prefixed.
 */
public record AclFilter(
        int resourceType,
        @Nullable String resourceName,
        int patternType,
        @Nullable String principal,
        @Nullable String host,
        int operation,
        int permission) {

    public static final int ANY = 1;
    private static final int MATCH = 2;
    public static final int LITERAL = 3;
    public static final int PREFIXED = 4;
    public static final int RESOURCE_TYPE_MAX = 7;
    public static final int OPERATION_MAX = 15;
    public static final int PERMISSION_MAX = 3;
    private static final String WILDCARD = "*";

    /** An error message if the filter has an unknown code. */
    public Optional<String> problem() {
        return problem("resource type", resourceType, RESOURCE_TYPE_MAX)
                .or(() -> problem("pattern type", patternType, PREFIXED))
                .or(() -> problem("operation", operation, OPERATION_MAX))
                .or(() -> problem("permission type", permission, PERMISSION_MAX));
    }

    private static Optional<String> problem(String what, int code, int max) {
        return code >= ANY && code <= max
                ? Optional.empty()
                : Optional.of("The filter's %s %d is unknown.".formatted(what, code));
    }

    public boolean matches(Acl acl) {
        return matchesCode(resourceType, acl.resourceType())
                && matchesCode(operation, acl.operation())
                && matchesCode(permission, acl.permission())
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && matchesResource(acl);
    }

    private static boolean matchesCode(int filterCode, int code) {
        return filterCode == ANY || filterCode == code;
    }

    private boolean matchesResource(Acl acl) {
        String name = resourceName;
        if (patternType != ANY && patternType != MATCH && patternType != acl.patternType()) {
            return false;
        }
        if (name == null || name.equals(acl.resourceName())) {
            return true;
        }
        if (patternType != MATCH) {
            return false;
        }
        return acl.patternType() == PREFIXED
                ? name.startsWith(acl.resourceName())
                : acl.resourceName().equals(WILDCARD);
    }
}
