package io.odradek.broker.net;

import io.netty.channel.Channel;
import io.odradek.log.shard.Shard;
import org.jspecify.annotations.Nullable;

/**
 * Where a connection lives: it moves to the shard that does its work, so that its requests and
 * answers do not change threads. Confined to the connection's loop, whichever that is.
 *
 * <p>Whoever works on several shards stays. Nor does a shard take in all connections because it has
 * the one partition that all want: beyond twice as many as others have, it is better helped by
 * them.
 */
final class EventLoopAffinity {
    /** So many requests in a row had all their work on one other shard. */
    private static final int MIGRATION_STREAK = 8;

    private static final int IMBALANCE_ALLOWANCE = 4;

    private final boolean encrypted;
    private EventLoopShard shard;
    private @Nullable EventLoopShard target;
    private int streak;

    /** Between two loops; whatever else was read before it left is no reason to leave again. */
    private boolean migrating;

    /**
     * @param encrypted then it never moves: the state of TLS belongs to its loop
     */
    EventLoopAffinity(EventLoopShard shard, boolean encrypted) {
        this.encrypted = encrypted;
        this.shard = shard;
        shard.connectionCount().incrementAndGet();
    }

    EventLoopShard shard() {
        return shard;
    }

    boolean isEncrypted() {
        return encrypted;
    }

    /** A request has all its work on {@code worker}. True when it is time to move there. */
    boolean worksOn(Shard worker) {
        if (encrypted || migrating || worker == shard || !(worker instanceof EventLoopShard other)) {
            target = null;
            return false;
        }
        if (other != target) {
            target = other;
            streak = 0;
        }
        if (++streak < MIGRATION_STREAK) {
            return false;
        }
        streak = 0;
        return other.connectionCount().get() < 2 * shard.connectionCount().get() + IMBALANCE_ALLOWANCE;
    }

    /**
     * Changes the loop between two of the old one's tasks. What other threads sent to the old one
     * meanwhile has to go on to the new one.
     *
     * @param onMigrated runs on the new loop, unless the connection was closed on the way
     */
    void migrate(Channel channel, Runnable onMigrated, Runnable onFailure) {
        EventLoopShard to = target;
        if (to == null) {
            return;
        }
        target = null;
        migrating = true;
        var _ = channel.deregister().addListener(_ -> {
            shard.connectionCount().decrementAndGet();
            to.connectionCount().incrementAndGet();
            shard = to;
            to.loop().register(channel).addListener(done -> {
                migrating = false;
                (done.isSuccess() ? onMigrated : onFailure).run();
            });
        });
    }

    void onClosed() {
        shard.connectionCount().decrementAndGet();
    }
}
