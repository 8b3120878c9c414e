package io.odradek.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a listener rest while connections come faster than they may, or the system has no room for them. Confined to its loop. */
final class PacedAccept extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(PacedAccept.class);
    private static final long AFTER_FAILURE_NANOS = 1_000_000_000;

    private final ConnectionPace pace;
    private final String listener;

    PacedAccept(ConnectionPace pace, String listener) {
        this.pace = pace;
        this.listener = listener;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object connection) {
        context.fireChannelRead(connection);
        rest(context, pace.accepted(listener, System.nanoTime()));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.warn(
                    "The listener {} cannot take a connection ({}), and tries again in a second. Raise ulimit -n, or lower max.connections.",
                    listener,
                    cause.getMessage());
            rest(context, AFTER_FAILURE_NANOS);
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    private static void rest(ChannelHandlerContext context, long wait) {
        if (wait > 0 && context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(false);
            var _ = context.executor()
                    .schedule(() -> context.channel().config().setAutoRead(true), wait, TimeUnit.NANOSECONDS);
        }
    }
}
