package io.odradek.broker.net;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.util.concurrent.ThreadAwareExecutor;
import io.odradek.log.shard.Turn;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Tracks when each iteration of a Netty event loop begins and ends. Netty calls {@code canBlock} before it waits for
 * I/O and {@code shouldReportActiveIoTime} afterwards, so these two callbacks mark the boundaries. Thread-safe.
 */
final class IterationTrackingIoHandlerFactory implements IoHandlerFactory {
    private final IoHandlerFactory delegate;
    private final List<Turn> iterations = new CopyOnWriteArrayList<>();

    IterationTrackingIoHandlerFactory(IoHandlerFactory delegate) {
        this.delegate = delegate;
    }

    /** Returns the trackers of all event loops created so far. */
    List<Turn> iterations() {
        return iterations;
    }

    @Override
    public IoHandler newHandler(ThreadAwareExecutor loop) {
        Turn iteration = new Turn();
        iterations.add(iteration);
        return new TrackingIoHandler(delegate.newHandler(loop), iteration);
    }

    /** Confined to its event loop, except for {@link #wakeup}. */
    private static final class TrackingIoHandler implements IoHandler {
        private final IoHandler delegate;
        private final Turn iteration;
        private @Nullable TrackingContext trackingContext;

        TrackingIoHandler(IoHandler delegate, Turn iteration) {
            this.delegate = delegate;
            this.iteration = iteration;
        }

        @Override
        public void initialize() {
            iteration.inThisThread();
            delegate.initialize();
        }

        @SuppressWarnings("ReferenceEquality") // Compares the contexts by identity.
        @Override
        public int run(IoHandlerContext context) {
            if (trackingContext == null || trackingContext.delegate != context) {
                trackingContext = new TrackingContext(context, iteration);
            }
            return delegate.run(trackingContext);
        }

        @Override
        public void prepareToDestroy() {
            delegate.prepareToDestroy();
        }

        @Override
        public void destroy() {
            iteration.ends();
            delegate.destroy();
        }

        @Override
        public IoRegistration register(IoHandle handle) throws Exception {
            return delegate.register(handle);
        }

        @Override
        public void wakeup() {
            delegate.wakeup();
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return delegate.isCompatible(type);
        }
    }

    private record TrackingContext(IoHandlerContext delegate, Turn iteration) implements IoHandlerContext {
        @Override
        public boolean canBlock() {
            boolean mayBlock = delegate.canBlock();
            if (mayBlock) {
                iteration.ends();
            }
            return mayBlock;
        }

        @Override
        public boolean shouldReportActiveIoTime() {
            iteration.begins();
            return delegate.shouldReportActiveIoTime();
        }

        @Override
        public void reportActiveIoTime(long nanos) {
            delegate.reportActiveIoTime(nanos);
        }

        @Override
        public long delayNanos(long now) {
            return delegate.delayNanos(now);
        }

        @Override
        public long deadlineNanos() {
            return delegate.deadlineNanos();
        }
    }
}
