package io.odradek.broker.net;

import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.Future;
import io.odradek.broker.net.Reserve.Rank;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.FetchRequest;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection above the broker's {@code max.connections}, which its requests must show to be a broker's or an
 * administrator's. Confined to its connection's loop, except {@link #giveWay}.
 */
final class Guest {
    /** So long may it leave open who it is. */
    private static final long PATIENCE_MS = 5_000;

    /** The replica id of whoever is no broker, nor a tool that looks at one. */
    private static final int CONSUMER = -1;

    /** What everybody asks first. */
    private static final Set<ApiKey> GREETINGS = EnumSet.of(
            ApiKey.API_VERSIONS,
            ApiKey.METADATA,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKey.PUSH_TELEMETRY);

    private static final Set<ApiKey> ADMINISTRATION = EnumSet.of(
            ApiKey.CREATE_TOPICS,
            ApiKey.DELETE_TOPICS,
            ApiKey.CREATE_PARTITIONS,
            ApiKey.DESCRIBE_TOPIC_PARTITIONS,
            ApiKey.DESCRIBE_CONFIGS,
            ApiKey.LIST_CONFIG_RESOURCES,
            ApiKey.ALTER_CONFIGS,
            ApiKey.INCREMENTAL_ALTER_CONFIGS,
            ApiKey.DESCRIBE_LOG_DIRS,
            ApiKey.ALTER_REPLICA_LOG_DIRS,
            ApiKey.ELECT_LEADERS,
            ApiKey.ALTER_PARTITION_REASSIGNMENTS,
            ApiKey.LIST_PARTITION_REASSIGNMENTS,
            ApiKey.DESCRIBE_ACLS,
            ApiKey.CREATE_ACLS,
            ApiKey.DELETE_ACLS,
            ApiKey.DESCRIBE_CLIENT_QUOTAS,
            ApiKey.ALTER_CLIENT_QUOTAS,
            ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKey.DESCRIBE_CLUSTER,
            ApiKey.DESCRIBE_QUORUM,
            ApiKey.ADD_RAFT_VOTER,
            ApiKey.REMOVE_RAFT_VOTER,
            ApiKey.UPDATE_FEATURES,
            ApiKey.UNREGISTER_BROKER,
            ApiKey.UNREGISTER_CONTROLLER);

    private final PortContext port;
    private final ConnectionLimits limits;
    private final Reserve reserve;
    private final SocketChannel channel;
    private final InetSocketAddress remote;
    private final String limit;
    private Rank rank = Rank.STRANGER;
    private @Nullable Future<?> patience;

    /** Counted among the others: there was room for it later. */
    private boolean ordinary;

    /**
     * @param limit the one it is above, in the words of {@link ConnectionLimits#tryTakeSlot}
     */
    Guest(
            PortContext port,
            ConnectionLimits limits,
            Reserve reserve,
            SocketChannel channel,
            InetSocketAddress remote,
            String limit) {
        this.port = port;
        this.limits = limits;
        this.reserve = reserve;
        this.channel = channel;
        this.remote = remote;
        this.limit = limit;
    }

    /** Begins to wait for what it asks. */
    void enter() {
        reserve.enter(this, rank);
        patience = channel.eventLoop().schedule(this::giveWay, PATIENCE_MS, TimeUnit.MILLISECONDS);
        var _ = channel.closeFuture().addListener(_ -> left());
    }

    /** Whether it may ask {@code request}: as what that shows it to be, it has a place. */
    boolean mayAsk(Request request) {
        if (ordinary || GREETINGS.contains(request.apiKey())) {
            return true;
        }
        if (ADMINISTRATION.contains(request.apiKey())) {
            return rank != Rank.STRANGER || isNow(Rank.ADMINISTRATOR);
        }
        if (request instanceof FetchRequest fetch && isOfBroker(fetch)) {
            return rank == Rank.BROKER || isNow(Rank.BROKER);
        }
        if (!limits.tryTakeSlot().isEmpty()) {
            return false;
        }
        ordinary = true;
        shown();
        var _ = reserve.leave(this, rank);
        return true;
    }

    static boolean isOfBroker(FetchRequest fetch) {
        return fetch.replicaId() != CONSUMER || fetch.replicaState().replicaId() != CONSUMER;
    }

    private boolean isNow(Rank shown) {
        shown();
        if (!reserve.leave(this, rank)) {
            return false;
        }
        rank = shown;
        reserve.enter(this, rank);
        return true;
    }

    private void shown() {
        if (patience != null) {
            patience.cancel(false);
            patience = null;
        }
    }

    /** Why it is closed, to end a sentence. */
    String refusal() {
        return limit + ", and above that only brokers and administrators are served";
    }

    /** Closes it. From any thread. */
    void giveWay() {
        port.rejected(remote, refusal());
        var _ = channel.close();
    }

    private void left() {
        shown();
        if (ordinary) {
            limits.releaseSlot();
        } else {
            var _ = reserve.leave(this, rank);
        }
    }
}
