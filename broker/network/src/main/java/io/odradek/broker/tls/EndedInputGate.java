package io.odradek.broker.tls;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;

/**
 * Drops read requests once a socket's input has ended. TLS asks for input as long as its handshake is incomplete, and
 * Netty's epoll transport throws if it has already taken the socket out of its set. Stateless.
 */
@ChannelHandler.Sharable
public final class EndedInputGate extends ChannelOutboundHandlerAdapter {
    public static final EndedInputGate INSTANCE = new EndedInputGate();

    private EndedInputGate() {}

    @Override
    public void read(ChannelHandlerContext context) {
        if (!(context.channel() instanceof DuplexChannel socket && socket.isInputShutdown())) {
            context.read();
        }
    }
}
