package io.odradek.broker.net;

import io.netty.channel.Channel;
import io.odradek.log.shard.Shard;
import org.jspecify.annotations.Nullable;

/**
 * Migrates a connection to the event loop that owns its partitions, so that its requests and responses need not change
 * threads. Confined to the connection's current event loop.
 *
 * <p>A connection whose requests span several event loops does not migrate. Migration also stops once the target has
 * about twice the connections of the source, so that a hot partition does not draw all network I/O onto one thread.
 * For the same reason clients with TLS stay where they are: encryption costs much more than the change of threads.
 *
 * <p>A follower's connection always migrates. There are only a few per broker, and every acknowledgement waits for
 * them.
 */
final class EventLoopAffinity {
    /** Migrate after this many consecutive requests ran entirely on the same other event loop. */
    private static final int MIGRATION_STREAK = 8;

    private static final int IMBALANCE_ALLOWANCE = 4;

    private final boolean encrypted;
    private EventLoopShard shard;
    private @Nullable EventLoopShard target;
    private int streak;

    /** Whether a migration is in progress. Requests that were already read must not trigger another. */
    private boolean migrating;

    /**
     * @param encrypted whether the connection uses TLS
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

    /**
     * Records that a request runs entirely on {@code worker}. Returns true if the connection should now migrate there.
     */
    boolean worksOn(Shard worker, boolean fromFollower) {
        if ((encrypted && !fromFollower) || migrating || worker == shard || !(worker instanceof EventLoopShard other)) {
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
        return fromFollower
                || other.connectionCount().get() < 2 * shard.connectionCount().get() + IMBALANCE_ALLOWANCE;
    }

    /**
     * Moves the channel to the target event loop, between two tasks of the old one. Tasks that other threads submit to
     * the old loop in the meantime must be forwarded to the new one.
     *
     * @param onMigrated runs on the new event loop, unless the connection was closed during the migration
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
