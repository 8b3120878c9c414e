package io.odradek.broker.net;

import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.odradek.log.io.IoUring;
import java.io.IOException;

/** Makes an epoll event loop wait for the completions of its {@link IoUring} as for a socket. Confined to that loop. */
record EpollRingHandle(FileDescriptor fd, IoUring ring) implements EpollIoHandle {
    static void attach(IoEventLoop loop) {
        loop.execute(() -> IoUring.attach((descriptor, ring) -> {
            // On the loop itself, the registration completes at once.
            var registered = loop.register(new EpollRingHandle(new FileDescriptor(descriptor), ring));
            if (!registered.isSuccess() || registered.getNow().submit(EpollIoOps.EPOLLIN) < 0) {
                throw new IOException("epoll does not accept it", registered.cause());
            }
        }));
    }

    @Override
    public void handle(IoRegistration registration, IoEvent event) {
        ring.complete();
    }

    @Override
    public void close() {
        ring.close();
    }
}
