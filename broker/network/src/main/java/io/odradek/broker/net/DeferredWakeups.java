package io.odradek.broker.net;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocal;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batches the wake-ups that one event loop causes in others. A task for another loop is queued there at once, so tasks
 * keep their order, but a sleeping loop is woken only after the sender has run the work that it already had. The
 * receiver then handles all those tasks in one iteration, with one flush for each socket and journal. Confined to the
 * sending event loop.
 */
final class DeferredWakeups {
    private static final FastThreadLocal<DeferredWakeups> CURRENT = new FastThreadLocal<>();

    private final EventLoop sender;
    private final List<SingleThreadEventExecutor> receivers = new ArrayList<>();
    private final Runnable wakeAll = this::wakeAll;

    private DeferredWakeups(EventLoop sender) {
        this.sender = sender;
    }

    /** Makes {@code sender} defer its wake-ups. It must never block on a task that it has submitted. */
    static void enable(EventLoop sender) {
        sender.execute(() -> CURRENT.set(new DeferredWakeups(sender)));
    }

    /** Like {@link EventLoop#execute}. May be called from any thread. */
    static void execute(EventLoop loop, Runnable task) {
        @Nullable DeferredWakeups current = loop.inEventLoop() ? null : CURRENT.getIfExists();
        if (current != null && !current.sender.isShuttingDown() && loop instanceof SingleThreadEventExecutor receiver) {
            receiver.lazyExecute(task);
            current.wakeLater(receiver);
        } else {
            loop.execute(task);
        }
    }

    private void wakeLater(SingleThreadEventExecutor receiver) {
        if (receivers.isEmpty()) {
            sender.execute(wakeAll);
        }
        if (!receivers.contains(receiver)) {
            receivers.add(receiver);
        }
    }

    private void wakeAll() {
        while (!receivers.isEmpty()) {
            SingleThreadEventExecutor receiver = receivers.removeLast();
            // A receiver that was awake may have run the tasks already; one that is shutting down does not sleep.
            if (receiver.pendingTasks() > 0 && !receiver.isShuttingDown()) {
                receiver.execute(() -> {});
            }
        }
    }
}
