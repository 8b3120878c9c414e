package io.odradek.broker.rights;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AclFilter;
import io.odradek.wire.api.CidrBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All ACLs, found by what they are about: an answer costs in proportion to those that concern the
 * name, however many there are. Immutable.
 */
final class AclIndex {
    private static final String EVERYTHING = "*";
    private static final String EVERYBODY = "User:*";
    private static final int DENY = 2;

    /** ACLs of one type of resource. */
    private static final class Named {
        final Map<String, List<Acl>> literal = new HashMap<>();
        final Map<String, List<Acl>> prefixed = new HashMap<>();
        final NavigableSet<Integer> prefixLengths = new TreeSet<>();

        void add(Acl acl) {
            boolean prefix = acl.patternType() == AclFilter.PREFIXED;
            (prefix ? prefixed : literal)
                    .computeIfAbsent(acl.resourceName(), _ -> new ArrayList<>(1))
                    .add(acl);
            if (prefix) {
                prefixLengths.add(acl.resourceName().length());
            }
        }

        /** Those that concern {@code name}, until one is {@code last}. */
        boolean any(String name, Predicate<Acl> last) {
            return prefixes(name, last)
                    || any(literal.get(EVERYTHING), last)
                    || (!name.equals(EVERYTHING) && any(literal.get(name), last));
        }

        /** Those that concern every name which begins so. */
        boolean prefixes(String name, Predicate<Acl> last) {
            for (int length : prefixLengths) {
                if (length > name.length()) {
                    return false;
                }
                if (any(prefixed.get(name.substring(0, length)), last)) {
                    return true;
                }
            }
            return false;
        }

        private static boolean any(@Nullable List<Acl> acls, Predicate<Acl> last) {
            for (int i = 0; acls != null && i < acls.size(); i++) {
                if (last.test(acls.get(i))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** What the ACLs say of one operation. */
    private enum Verdict {
        ALLOWED,
        DENIED,
        /** No ACL is about the resource. */
        SILENT
    }

    private final Map<Resource, Named> byResource = new EnumMap<>(Resource.class);

    /** The hosts that are ranges. Earlier releases stored malformed ones too; those match no client, as in Apache Kafka. */
    private final Map<String, CidrBlock> ranges = new HashMap<>();

    AclIndex(Collection<Acl> acls) {
        for (Resource resource : Resource.values()) {
            byResource.put(resource, new Named());
        }
        Map<Integer, Named> byCode = new HashMap<>();
        byResource.forEach((resource, named) -> byCode.put(resource.code(), named));
        for (Acl acl : acls) {
            Named named = byCode.get(acl.resourceType());
            if (named != null) {
                named.add(acl);
            }
            if (CidrBlock.isRange(acl.host())) {
                ranges.computeIfAbsent(acl.host(), AclIndex::range);
            }
        }
    }

    private static @Nullable CidrBlock range(String host) {
        try {
            return CidrBlock.parse(host);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** @param allowEveryone whether a resource without ACLs is open */
    boolean allows(String principal, String host, Right right, boolean allowEveryone) {
        @Nullable String name = right.name();
        // For any one resource, the empty name finds the wildcard ACLs.
        Verdict verdict = judge(principal, host, right.operation(), right.resource(), name == null ? "" : name);
        return verdict == Verdict.ALLOWED
                || (verdict == Verdict.SILENT && allowEveryone)
                || (name == null && allowsSome(principal, host, right.operation(), right.resource()));
    }

    private Named named(Resource resource) {
        return Objects.requireNonNull(byResource.get(resource));
    }

    /** As Apache Kafka judges: one that denies is stronger than any that allows. */
    private Verdict judge(String principal, String host, Operation operation, Resource resource, String name) {
        boolean[] seen = new boolean[2]; // whether there is one, and one that allows
        boolean denied = named(resource).any(name, acl -> {
            seen[0] = true;
            if (!concerns(acl, principal, host)) {
                return false;
            }
            if (acl.permission() == DENY) {
                return operation.isForbiddenBy(acl.operation());
            }
            seen[1] |= operation.isAllowedBy(acl.operation());
            return false;
        });
        if (denied) {
            return Verdict.DENIED;
        }
        if (seen[1]) {
            return Verdict.ALLOWED;
        }
        return seen[0] ? Verdict.DENIED : Verdict.SILENT;
    }

    private boolean concerns(Acl acl, String principal, String host) {
        return (acl.principal().equals(principal) || acl.principal().equals(EVERYBODY))
                && (acl.host().equals(EVERYTHING) || acl.host().equals(host) || isInRange(host, acl));
    }

    private boolean isInRange(String host, Acl acl) {
        @Nullable CidrBlock range = ranges.get(acl.host());
        return range != null && range.contains(host);
    }

    /** Whether there is a name for which an ACL allows {@code operation} and none denies it (KIP-679). */
    private boolean allowsSome(String principal, String host, Operation operation, Resource resource) {
        Named named = named(resource);
        Predicate<Acl> denies = acl ->
                acl.permission() == DENY && operation.isForbiddenBy(acl.operation()) && concerns(acl, principal, host);
        Predicate<Acl> allows = acl ->
                acl.permission() != DENY && operation.isForbiddenBy(acl.operation()) && concerns(acl, principal, host);
        if (Named.any(named.literal.get(EVERYTHING), denies)) {
            return false;
        }
        return named.literal.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(acl -> allows.test(acl) && !named.any(acl.resourceName(), denies))
                || named.prefixed.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(acl -> allows.test(acl) && !named.prefixes(acl.resourceName(), denies));
    }
}
