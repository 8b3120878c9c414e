package io.odradek.controller.image.owner;

import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Some topics, and the principals that may use them. The permissions of these go with the topics' owner. Pure. */
public record Applications(NavigableSet<String> topics, Set<String> principals) {
    public static final int TOPIC = 2;
    public static final int GROUP = 3;
    public static final int TRANSACTIONAL_ID = 5;
    public static final int ALLOW = 3;
    public static final String EVERYONE = "User:*";

    public static Applications of(Collection<String> names, Collection<Acl> acls) {
        var topics = new TreeSet<>(names);
        return new Applications(
                topics,
                acls.stream()
                        .filter(acl -> acl.resourceType() == TOPIC && acl.permission() == ALLOW && covers(acl, topics))
                        .map(Acl::principal)
                        .collect(Collectors.toSet()));
    }

    /** Those of the topics that clients can write to in this cluster. */
    public static Applications ownedBy(ClusterImage image) {
        var owners = new TopicOwners(image);
        return of(
                image.topics().values().stream()
                        .filter(topic -> image.mirrors().readOnly(topic.id()) == null && !owners.isFenced(topic.id()))
                        .map(TopicImage::name)
                        .filter(name -> !name.startsWith("__") && !name.equals(SchemasTopic.NAME))
                        .toList(),
                image.access().acls().values());
    }

    /** Whether the ACL's pattern matches one of the names. */
    public static boolean covers(Acl acl, NavigableSet<String> names) {
        String name = acl.resourceName();
        return acl.patternType() == AclFilter.PREFIXED
                ? Objects.requireNonNullElse(names.ceiling(name), "").startsWith(name)
                : names.contains(name) || (name.equals("*") && !names.isEmpty());
    }

    /** Whether the ACL may apply to one of the principals. */
    public static boolean appliesTo(Acl acl, Set<String> principals) {
        return principals.contains(acl.principal())
                || principals.contains(EVERYONE)
                || (acl.principal().equals(EVERYONE) && !principals.isEmpty());
    }

    /** True also if no ACL says who uses the topics, unless there are none. */
    public boolean mayInclude(String principal) {
        return !topics.isEmpty()
                && (principals.isEmpty() || principals.contains(EVERYONE) || principals.contains(principal));
    }

    /** A group or a transactional id names no topic, so it counts by who may use it. */
    public boolean areAffectedBy(Acl acl) {
        return acl.resourceType() == TOPIC ? covers(acl, topics) : appliesTo(acl, principals);
    }
}
