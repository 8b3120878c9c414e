package io.odradek.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.odradek.broker.net.limit.ConnectionRateQuota;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses a listener's accept loop while the connection creation rate is exceeded, or after an accept fails for lack of
 * OS resources. Confined to its event loop.
 */
final class AcceptThrottler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(AcceptThrottler.class);
    private static final long FAILURE_BACKOFF_NANOS = 1_000_000_000;

    private final ConnectionRateQuota rateQuota;
    private final String listener;

    AcceptThrottler(ConnectionRateQuota rateQuota, String listener) {
        this.rateQuota = rateQuota;
        this.listener = listener;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object connection) {
        context.fireChannelRead(connection);
        pauseAccepting(context, rateQuota.accepted(listener, System.nanoTime()));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.warn(
                    "Listener {} failed to accept a connection ({}); retrying in 1 s. Raise ulimit -n or"
                            + " lower max.connections.",
                    listener,
                    cause.getMessage());
            pauseAccepting(context, FAILURE_BACKOFF_NANOS);
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    private static void pauseAccepting(ChannelHandlerContext context, long waitNanos) {
        if (waitNanos > 0 && context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(false);
            var _ = context.executor()
                    .schedule(() -> context.channel().config().setAutoRead(true), waitNanos, TimeUnit.NANOSECONDS);
        }
    }
}
