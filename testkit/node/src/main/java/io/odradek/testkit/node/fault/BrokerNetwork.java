package io.odradek.testkit.node.fault;

import io.netty.channel.Channel;
import io.odradek.broker.net.NetworkInterceptor;
import io.odradek.broker.net.Shards;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.wire.runtime.InProcessControl;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the cluster's network and request faults to one incarnation of a broker. A link between two brokers is cut at
 * the end that connects, which knows both brokers. Thread-safe.
 */
final class BrokerNetwork implements NetworkInterceptor {
    private static final String CLIENT_LISTENER = "CLIENT";

    private final int brokerId;
    private final FaultState state;
    private final Watchers watchers = new Watchers();
    private volatile @Nullable Shards shards;
    private volatile Lifecycle lifecycle = Lifecycle.RUNNING;

    BrokerNetwork(int brokerId, FaultState state) {
        this.brokerId = brokerId;
        this.state = state;
    }

    @Override
    public void onEventLoops(Shards created) {
        shards = created;
    }

    @Override
    public void onListening(String listener, int port) {
        state.onListening(brokerId, port);
    }

    @Override
    public HandlerRegistry onAccepted(String listener, Channel channel, HandlerRegistry handlers) {
        if (!listener.equals(CLIENT_LISTENER)) {
            ChannelGate.install(channel, watchers, this::isKilled, _ -> true);
            return handlers;
        }
        ChannelGate.install(channel, watchers, this::isKilled, _ -> state.reachesClients(brokerId));
        return ConnectionFaults.around(handlers, channel, watchers, this::requestFaults, () -> lifecycle);
    }

    @Override
    public void onConnecting(Channel channel) {
        ChannelGate.install(channel, watchers, this::isKilled, port -> state.reachesPort(brokerId, port));
    }

    InProcessControl gate(InProcessControl control) {
        return new GatedControl(control, watchers, () -> !isKilled() && state.reachesController(brokerId));
    }

    private List<RequestFault> requestFaults() {
        return state.requests().active(brokerId);
    }

    Shards shards() {
        return Objects.requireNonNull(shards);
    }

    boolean reachesClients() {
        return state.reachesClients(brokerId);
    }

    boolean isKilled() {
        return lifecycle == Lifecycle.KILLED;
    }

    /** Delivers the traffic and the requests that no fault holds any longer. */
    void onFaultsChanged() {
        watchers.onChange();
    }

    /** Ends the request faults on this incarnation, so that delayed requests are served before it closes. */
    void stop() {
        lifecycle = Lifecycle.STOPPING;
        watchers.onChange();
    }

    /** Closes all connections, cuts all links for good, and discards delayed requests. */
    void kill() {
        lifecycle = Lifecycle.KILLED;
        watchers.onChange();
    }

    /** How far an incarnation of a broker has come. */
    enum Lifecycle {
        RUNNING,
        STOPPING,
        KILLED
    }
}
