package io.odradek.controller.state.topic;

import com.google.protobuf.ByteString;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.wire.control.metadata.TopicReadersRecord;
import io.odradek.wire.control.metadata.TopicReadersRecord.Client;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares who may read topics, by the ACLs of their names. It errs towards finding a new reader: a host range counts
 * only as itself.
 */
final class TopicReaders {
    private static final int TOPIC = 2;
    private static final int MATCH = 2;
    private static final int ALL = 2;
    private static final int READ = 3;
    private static final int DENY = 2;
    private static final int ALLOW = 3;
    private static final Client EVERYONE = client("User:*", "*");

    /** Only the ACLs on all topics match this name. */
    private static final String ANY_TOPIC = "*";

    /** Of longer lists, a deleted topic keeps only a digest. */
    private static final int STORED_BYTES_MAX = 1_500;

    private final Collection<AccessImage.Acl> acls;
    private final boolean openWithoutAcls;
    private final List<String> superUsers;

    TopicReaders(ClusterImage image, CommandContext context) {
        Map<String, String> staticConfigs = context.settings().staticConfigs();
        this.acls = image.access().acls().values();
        // The brokers authorize reads, and a dedicated controller's file may differ from theirs.
        this.openWithoutAcls = image.brokers().keySet().stream()
                .flatMap(id -> context.sessions().openWithoutAcls(id).stream())
                .reduce(Boolean::logicalOr)
                .orElseGet(() -> SecurityKeys.ALLOW_EVERYONE.in(staticConfigs));
        this.superUsers = SecurityKeys.SUPER_USERS.in(staticConfigs);
    }

    /** What a deleted topic keeps for {@link #newReaderSince}. */
    TopicReadersRecord toStore(String topic) {
        TopicReadersRecord readers = of(topic);
        return readers.getSerializedSize() <= STORED_BYTES_MAX
                ? readers
                : TopicReadersRecord.newBuilder().setDigest(digest(readers)).build();
    }

    /** A principal who may read {@code to} but not {@code from}. */
    Optional<String> newReader(String from, String to) {
        return added(of(to), of(from));
    }

    /**
     * A principal who may read {@code to} but could not read {@code from} when {@code stored} was taken.
     *
     * @param stored null if the release that deleted the topic did not record its readers
     */
    Optional<String> newReaderSince(@Nullable TopicReadersRecord stored, String from, String to) {
        if (stored == null) {
            return acls.isEmpty() ? Optional.empty() : added(of(to), listed(matching(ANY_TOPIC)));
        }
        if (stored.getDigest().isEmpty()) {
            return added(of(to), stored);
        }
        // Unless a name still has the readers of the digest, only those are known who read all topics.
        TopicReadersRecord before = Stream.of(from, to)
                .filter(topic -> stored.equals(toStore(topic)))
                .map(this::of)
                .findFirst()
                .orElseGet(() -> listed(matching(ANY_TOPIC)));
        return added(of(to), before);
    }

    private Optional<String> added(TopicReadersRecord after, TopicReadersRecord before) {
        Set<Client> allowedBefore = Set.copyOf(before.getAllowedList());
        Set<Client> deniedAfter = Set.copyOf(after.getDeniedList());
        List<Client> noLongerDenied = before.getDeniedList().stream()
                .filter(denied -> !includes(deniedAfter, denied))
                .toList();
        return after.getAllowedList().stream()
                .filter(reader -> !superUsers.contains(reader.getPrincipal()) && !includes(deniedAfter, reader))
                .filter(reader -> !includes(allowedBefore, reader)
                        || noLongerDenied.stream().anyMatch(denied -> mayOverlap(denied, reader)))
                .map(Client::getPrincipal)
                .findFirst();
    }

    private static boolean includes(Set<Client> clients, Client client) {
        return clients.contains(client)
                || clients.contains(EVERYONE)
                || clients.contains(client(EVERYONE.getPrincipal(), client.getHost()))
                || clients.contains(client(client.getPrincipal(), EVERYONE.getHost()));
    }

    private static boolean mayOverlap(Client one, Client other) {
        return one.getPrincipal().equals(other.getPrincipal())
                || one.getPrincipal().equals(EVERYONE.getPrincipal())
                || other.getPrincipal().equals(EVERYONE.getPrincipal());
    }

    private TopicReadersRecord of(String topic) {
        List<AccessImage.Acl> matching = matching(topic);
        return openWithoutAcls && matching.isEmpty()
                ? TopicReadersRecord.newBuilder().addAllowed(EVERYONE).build()
                : listed(matching);
    }

    private List<AccessImage.Acl> matching(String topic) {
        var filter = new AclFilter(TOPIC, topic, MATCH, null, null, AclFilter.ANY, AclFilter.ANY);
        return acls.stream().filter(filter::matches).toList();
    }

    private static TopicReadersRecord listed(List<AccessImage.Acl> matching) {
        return TopicReadersRecord.newBuilder()
                .addAllAllowed(clients(matching, ALLOW))
                .addAllDenied(clients(matching, DENY))
                .build();
    }

    /** Sorted, so that the same clients have the same digest. */
    private static List<Client> clients(List<AccessImage.Acl> matching, int permission) {
        return matching.stream()
                .filter(acl -> acl.permission() == permission && (acl.operation() == READ || acl.operation() == ALL))
                .map(acl -> client(acl.principal(), acl.host()))
                .distinct()
                .sorted(Comparator.comparing(Client::getPrincipal).thenComparing(Client::getHost))
                .toList();
    }

    private static Client client(String principal, String host) {
        return Client.newBuilder().setPrincipal(principal).setHost(host).build();
    }

    private static ByteString digest(TopicReadersRecord readers) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(readers.toByteArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
