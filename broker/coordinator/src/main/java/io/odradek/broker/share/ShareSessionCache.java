package io.odradek.broker.share;

import io.odradek.config.ShareKeys;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The share sessions of one event loop. A session closes with its connection, which releases its member's acquisition
 * locks. Confined to the event loop.
 */
final class ShareSessionCache {
    /** The maximum number of partitions that a session may have named over its lifetime. */
    private static final int PARTITIONS_MAX = 10_000;

    private static final long SWEEP_MS = 250;

    private record Member(String group, String id) {}

    private final SharePartitionContext context;
    private final SharePartitionRouter router;
    private final Map<Member, ShareSession> sessions = new LinkedHashMap<>();
    private boolean sweeping;

    ShareSessionCache(SharePartitionContext context, SharePartitionRouter router) {
        this.context = context;
        this.router = router;
    }

    void serve(ShareCall call, Consumer<ShareCallResult> done) {
        Member member = new Member(call.group(), call.member());
        @Nullable ShareSession session = sessions.get(member);
        if (session == null && call.epoch() != ShareCall.OPEN) {
            done.accept(ShareCallResult.failed(
                    ErrorCode.SHARE_SESSION_NOT_FOUND, "The member has no share session on this broker."));
        } else if (session != null
                && call.epoch() != ShareCall.OPEN
                && call.epoch() != ShareCall.CLOSE
                && call.epoch() != session.nextEpoch()) {
            done.accept(ShareCallResult.failed(
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                    "The share session expects epoch " + session.nextEpoch() + "."));
        } else if (call.added().size() > PARTITIONS_MAX || (session != null && session.partitions() > PARTITIONS_MAX)) {
            close(member);
            done.accept(ShareCallResult.failed(
                    ErrorCode.INVALID_REQUEST, "A share session may have at most " + PARTITIONS_MAX + " partitions."));
        } else if (session == null
                && context.stats().sessions.get() >= context.settings().sessionsMax()) {
            // Delayed, because the client retries immediately.
            Shard.Timer _ = context.after(
                    Math.clamp(call.waitMs(), 0, 500),
                    () -> done.accept(ShareCallResult.failed(
                            ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                            "This broker has reached its limit of share sessions (" + ShareKeys.SESSIONS_MAX.name()
                                    + ").")));
        } else {
            (session == null ? open(member) : session).serve(call, done);
            if (call.epoch() == ShareCall.CLOSE) {
                close(member);
            }
        }
    }

    private ShareSession open(Member member) {
        ShareSession session = new ShareSession(context, router, member.group, member.id);
        sessions.put(member, session);
        context.stats().sessions.incrementAndGet();
        sweepLater();
        return session;
    }

    private void close(Member member) {
        @Nullable ShareSession session = sessions.remove(member);
        if (session != null) {
            context.stats().sessions.decrementAndGet();
            session.close();
        }
    }

    private void sweepLater() {
        if (!sweeping && !sessions.isEmpty()) {
            sweeping = true;
            Shard.Timer _ = context.after(SWEEP_MS, this::sweep);
        }
    }

    private void sweep() {
        sweeping = false;
        // Until then an idle member may still be processing its records.
        long sinceMs =
                context.now().monotonicMs() - 2L * context.settings().lockMs().max();
        sessions.entrySet().stream()
                .filter(session -> session.getValue().isAbandoned(sinceMs))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::close);
        sweepLater();
    }
}
