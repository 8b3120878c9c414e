package io.odradek.broker.authorizer;

import com.github.benmanes.caffeine.cache.Cache;
import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.common.runtime.Caches;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareFetchRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The topics of each share session. A ShareFetch names only the partitions that it adds, but an authorizer plug-in must decide on
 * all of them before the request is handled. Thread-safe.
 */
final class ShareSessionTopics {
    /** Leaves room for sessions that the broker has rejected or expired. */
    private static final long ENTRIES_PER_SESSION = 10;

    /** The limit of tracked topic ids that are not in this broker's metadata, such as that of a newly created topic. */
    private static final int UNKNOWN_TOPICS_MAX = 16;

    private static final int OPEN = 0;
    private static final int CLOSE = -1;

    private final Cache<UUID, List<UUID>> sessions;

    /** @param sessionsMax {@code group.share.max.share.sessions} */
    ShareSessionTopics(int sessionsMax) {
        this.sessions = Caches.ofSize(ENTRIES_PER_SESSION * sessionsMax);
    }

    /** Returns the actions that handling {@code request} may check; none for requests of other APIs. */
    List<AclAction> actionsFor(Request request, ClusterImage image) {
        Stream<UUID> ids = switch (request) {
            case ShareFetchRequest fetch -> topics(fetch);
            case ShareAcknowledgeRequest acknowledge ->
                acknowledge.topics().stream().map(topic -> topic.topicId());
            default -> Stream.empty();
        };
        return ids.flatMap(id -> image.topic(id).stream())
                .map(topic -> AclOperation.READ.topic(topic.name()))
                .toList();
    }

    /**
     * Records an authorized request. Returns false if it continues a session that was evicted here, which the client
     * must reopen.
     */
    boolean track(Request request, ClusterImage image) {
        if (!(request instanceof ShareFetchRequest fetch)) {
            return true;
        }
        UUID key = key(fetch);
        if (fetch.shareSessionEpoch() == CLOSE) {
            sessions.invalidate(key);
            return true;
        }
        if (fetch.shareSessionEpoch() > OPEN && sessions.getIfPresent(key) == null) {
            return false;
        }
        List<UUID> all = topics(fetch).toList();
        if (all.stream().filter(id -> image.topic(id).isEmpty()).count() > UNKNOWN_TOPICS_MAX) {
            // The client names all its topics again when it reopens the session.
            sessions.invalidate(key);
        } else {
            sessions.put(key, all);
        }
        return true;
    }

    private Stream<UUID> topics(ShareFetchRequest fetch) {
        @Nullable List<UUID> earlier = fetch.shareSessionEpoch() == OPEN ? null : sessions.getIfPresent(key(fetch));
        return Stream.concat(
                        fetch.topics().stream().map(topic -> topic.topicId()),
                        earlier == null ? Stream.empty() : earlier.stream())
                .distinct();
    }

    /** A hash, because the client chooses the length of both ids. */
    private static UUID key(ShareFetchRequest fetch) {
        return UUID.nameUUIDFromBytes((fetch.groupId() + "\0" + fetch.memberId()).getBytes(StandardCharsets.UTF_8));
    }
}
