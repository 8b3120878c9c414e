package io.odradek.broker.net;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Holds new connections, unread, until the broker is ready. A connection that has waited too long is closed, so that its
 * client tries another broker. Thread-safe: synchronized, and used once per connection.
 */
final class StartupGate {
    static final long HOLD_MS = 5_000;
    static final int HELD_MAX = 1_024;

    private final Map<Channel, Runnable> held = new LinkedHashMap<>();
    private boolean open = true;

    synchronized void close() {
        open = false;
    }

    synchronized void open() {
        open = true;
        held.forEach((channel, serve) -> channel.eventLoop().execute(() -> {
            if (channel.isOpen()) {
                serve.run();
            }
        }));
        held.clear();
    }

    /** Runs {@code serve} once the gate is open, or else {@code reject}. Both run on the channel's event loop. */
    void enter(Channel channel, Runnable serve, Runnable reject) {
        decide(channel, serve, reject).run();
    }

    private synchronized Runnable decide(Channel channel, Runnable serve, Runnable reject) {
        if (open) {
            return serve;
        }
        if (held.size() >= HELD_MAX) {
            return reject;
        }
        held.put(channel, () -> {
            channel.config().setAutoRead(true);
            serve.run();
        });
        return () -> hold(channel, reject);
    }

    private void hold(Channel channel, Runnable reject) {
        channel.config().setAutoRead(false);
        Runnable timeout = () -> {
            if (remove(channel) && channel.isOpen()) {
                reject.run();
            }
        };
        var _ = channel.eventLoop().schedule(timeout, HOLD_MS, TimeUnit.MILLISECONDS);
    }

    private synchronized boolean remove(Channel channel) {
        return held.remove(channel) != null;
    }
}
