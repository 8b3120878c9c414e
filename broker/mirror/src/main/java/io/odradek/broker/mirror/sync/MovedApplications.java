package io.odradek.broker.mirror.sync;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AclFilter;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stopped topics of a mirror, and the principals that may use them. Their permissions are this cluster's: at the source, they get
 * revoked. Pure.
 */
record MovedApplications(NavigableSet<String> topics, Set<String> principals) {
    static final int TOPIC = 2;
    static final int ALLOW = 3;
    static final String EVERYONE = "User:*";

    /** @param acls those of this cluster */
    static MovedApplications of(NavigableSet<String> topics, Collection<Acl> acls) {
        return new MovedApplications(
                topics,
                acls.stream()
                        .filter(acl -> acl.resourceType() == TOPIC && acl.permission() == ALLOW && covers(acl, topics))
                        .map(Acl::principal)
                        .collect(Collectors.toSet()));
    }

    /** Whether the ACL's pattern matches one of the names. */
    static boolean covers(Acl acl, NavigableSet<String> names) {
        String name = acl.resourceName();
        return acl.patternType() == AclFilter.PREFIXED
                ? Objects.requireNonNullElse(names.ceiling(name), "").startsWith(name)
                : names.contains(name) || (name.equals("*") && !names.isEmpty());
    }

    /** Whether the ACL may apply to one of the principals. */
    static boolean appliesTo(Acl acl, Set<String> principals) {
        return principals.contains(acl.principal())
                || principals.contains(EVERYONE)
                || (acl.principal().equals(EVERYONE) && !principals.isEmpty());
    }

    /** True also if no ACL says who uses the topics. */
    boolean mayInclude(String principal) {
        return principals.isEmpty() || principals.contains(EVERYONE) || principals.contains(principal);
    }

    /** A group or a transactional id names no topic, so it counts by who may use it. */
    boolean areAffectedBy(Acl acl) {
        return acl.resourceType() == TOPIC ? covers(acl, topics) : appliesTo(acl, principals);
    }
}
