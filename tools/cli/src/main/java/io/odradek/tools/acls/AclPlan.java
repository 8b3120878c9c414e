package io.odradek.tools.acls;

import io.odradek.tools.cli.CommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Expands the options of {@code kafka-acls} into the ACL entries of each resource. Pure. */
final class AclPlan {
    static final Comparator<AccessControlEntry> ORDER = Comparator.comparing(AccessControlEntry::principal)
            .thenComparing(AccessControlEntry::host)
            .thenComparing(AccessControlEntry::operation)
            .thenComparing(AccessControlEntry::permissionType);

    /** A resource from the command line. Its pattern type may be one that only filters allow. */
    record Target(ResourceType type, String name, PatternType pattern) {
        @Override
        public String toString() {
            return "ResourcePattern(resourceType=%s, name=%s, patternType=%s)".formatted(type, name, pattern);
        }
    }

    private static final String ANY_HOST = "*";

    private final AclOptions options;
    private final Map<Target, SortedSet<AccessControlEntry>> entries = new LinkedHashMap<>();

    private AclPlan(AclOptions options) {
        this.options = options;
    }

    /** The resources on the command line; empty means all. */
    static Set<Target> targets(AclOptions options) {
        Set<Target> targets = new LinkedHashSet<>();
        PatternType pattern = options.patternType;
        options.topics.forEach(n -> targets.add(new Target(ResourceType.TOPIC, n, pattern)));
        if (options.cluster || options.idempotent) {
            targets.add(cluster());
        }
        options.groups.forEach(n -> targets.add(new Target(ResourceType.GROUP, n, pattern)));
        options.transactionalIds.forEach(n -> targets.add(new Target(ResourceType.TRANSACTIONAL_ID, n, pattern)));
        options.tokens.forEach(n -> targets.add(new Target(ResourceType.DELEGATION_TOKEN, n, pattern)));
        options.users.forEach(n -> targets.add(new Target(ResourceType.USER, n, pattern)));
        return targets;
    }

    private static Target cluster() {
        // The cluster resource has one name, so a prefix pattern would be meaningless.
        return new Target(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL);
    }

    /** For a removal, a resource without entries means all of its ACLs. */
    static Map<Target, SortedSet<AccessControlEntry>> of(AclOptions options) {
        AclPlan plan = new AclPlan(options);
        if (options.producer || options.consumer) {
            plan.roles();
        } else {
            List<AclOperation> operations = operations(options.operations);
            for (Target target : targets(options)) {
                plan.put(target, operations.toArray(AclOperation[]::new));
                for (AccessControlEntry entry : plan.entries.getOrDefault(target, new TreeSet<>(ORDER))) {
                    AclOptionValidator.validationError(target.type(), entry.operation())
                            .ifPresent(reason -> {
                                throw new CommandException(reason);
                            });
                }
            }
        }
        return plan.entries;
    }

    private void roles() {
        for (Target target : targets(options)) {
            boolean topic = target.type() == ResourceType.TOPIC;
            if (options.producer) {
                switch (target.type()) {
                    case TOPIC -> put(target, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE);
                    case TRANSACTIONAL_ID -> put(target, AclOperation.WRITE, AclOperation.DESCRIBE);
                    case CLUSTER -> {
                        if (options.idempotent) {
                            put(target, AclOperation.IDEMPOTENT_WRITE);
                        }
                    }
                    case GROUP, DELEGATION_TOKEN, USER, UNKNOWN, ANY -> {}
                }
            }
            if (options.consumer && topic) {
                put(target, AclOperation.READ, AclOperation.DESCRIBE);
            }
            if (options.consumer && target.type() == ResourceType.GROUP) {
                put(target, AclOperation.READ);
            }
        }
    }

    private void put(Target target, AclOperation... operations) {
        Set<AccessControlEntry> all = entries.computeIfAbsent(target, _ -> new TreeSet<>(ORDER));
        all.addAll(entries(options.allowed, options.allowedHosts, AclPermissionType.ALLOW, operations));
        all.addAll(entries(options.denied, options.deniedHosts, AclPermissionType.DENY, operations));
    }

    private static List<AccessControlEntry> entries(
            List<String> principals, List<String> hosts, AclPermissionType permission, AclOperation... operations) {
        List<AccessControlEntry> entries = new ArrayList<>();
        for (String principal : principals) {
            for (String host : hosts.isEmpty() ? List.of(ANY_HOST) : hosts) {
                for (AclOperation operation : operations) {
                    entries.add(new AccessControlEntry(principal(principal), host, operation, permission));
                }
            }
        }
        return entries;
    }

    /** Validates a principal such as {@code User:anna}. The name may contain colons; the type may not. */
    static String principal(String text) {
        String principal = text.strip();
        if (principal.indexOf(':') < 0) {
            throw new CommandException("expected a string in format principalType:principalName but got " + principal);
        }
        return principal;
    }

    private static List<AclOperation> operations(List<String> names) {
        return names.isEmpty()
                ? List.of(AclOperation.ALL)
                : names.stream().map(AclPlan::operation).toList();
    }

    /** Accepts {@code DescribeConfigs}, {@code describe_configs} and {@code DESCRIBE_CONFIGS}. */
    private static AclOperation operation(String name) {
        String plain = name.strip().replace("_", "");
        return Arrays.stream(AclOperation.values())
                .filter(o -> o.name().replace("_", "").equalsIgnoreCase(plain))
                .findFirst()
                .orElse(AclOperation.UNKNOWN);
    }

    static ResourcePattern pattern(Target target) {
        return new ResourcePattern(target.type(), target.name(), target.pattern());
    }
}
