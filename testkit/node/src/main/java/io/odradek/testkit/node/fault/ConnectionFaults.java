package io.odradek.testkit.node.fault;

import io.netty.channel.Channel;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.log.shard.Shard;
import io.odradek.testkit.node.fault.BrokerNetwork.Lifecycle;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.FetchRequest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies request faults to one client connection. Its requests take effect in their order, so those behind a delayed
 * one wait. The connection's limit on in-flight requests bounds that backlog. Confined to the connection's event loop.
 */
final class ConnectionFaults {
    private record Delayed(ClientRequest request, RequestFault fault, Shard.Timer timer, Runnable unwatch) {}

    private final Channel channel;
    private final Watchers watchers;
    private final Supplier<List<RequestFault>> faults;
    private final Supplier<Lifecycle> lifecycle;
    private final ArrayDeque<ClientRequest> backlog = new ArrayDeque<>();
    private final FetchSessionPartitions fetchSession = new FetchSessionPartitions();
    private @Nullable Delayed delayed;
    private boolean dispatching;

    /** Whether the connection is about to close. Later requests are then lost with it, unread and uncounted. */
    private boolean dropping;

    private ConnectionFaults(
            Channel channel, Watchers watchers, Supplier<List<RequestFault>> faults, Supplier<Lifecycle> lifecycle) {
        this.channel = channel;
        this.watchers = watchers;
        this.faults = faults;
        this.lifecycle = lifecycle;
    }

    /** @param faults supplies the broker's active faults, the oldest first */
    static HandlerRegistry around(
            HandlerRegistry handlers,
            Channel channel,
            Watchers watchers,
            Supplier<List<RequestFault>> faults,
            Supplier<Lifecycle> lifecycle) {
        return handlers.wrap(new ConnectionFaults(channel, watchers, faults, lifecycle)::intercept);
    }

    @SuppressWarnings("unchecked") // The dispatcher passes a handler only requests of its API.
    private ApiHandler<?> intercept(ApiHandler<?> handler) {
        return new Interceptor((ApiHandler<Request>) handler, this);
    }

    private record Interceptor(ApiHandler<Request> delegate, ConnectionFaults connection)
            implements DelegatingHandler<Request> {
        @Override
        public void handle(RequestContext context, Request request, Responder responder) {
            connection.backlog.add(new ClientRequest(delegate, context, request, responder));
            connection.dispatchBacklog();
        }
    }

    /** A response can make the connection read its next request at once, so this must not be reentered. */
    private void dispatchBacklog() {
        if (dispatching) {
            return;
        }
        dispatching = true;
        try {
            while (delayed == null && !backlog.isEmpty()) {
                dispatch(backlog.remove());
            }
        } finally {
            dispatching = false;
        }
    }

    private void dispatch(ClientRequest request) {
        if (request.body() instanceof FetchRequest fetch) {
            fetchSession.update(fetch);
        }
        if (!dropping && lifecycle.get() == Lifecycle.RUNNING && channel.isOpen()) {
            for (RequestFault fault : faults.get()) {
                if (fault.matches(request.handler().key(), request.context().clientId())) {
                    Optional<Runnable> effect = effect(fault, request);
                    if (effect.isPresent() && fault.tryTake()) {
                        effect.get().run();
                        return;
                    }
                }
            }
        }
        serveOrDiscard(request);
    }

    private void serveOrDiscard(ClientRequest request) {
        if (dropping || lifecycle.get() == Lifecycle.KILLED) {
            request.responder().noReply();
        } else {
            request.serve();
        }
    }

    /** Empty if the action could not affect this request. */
    private Optional<Runnable> effect(RequestFault fault, ClientRequest request) {
        return switch (fault.action()) {
            case RequestAction.Delay delay -> Optional.of(() -> delay(request, fault, delay.milliseconds()));
            case RequestAction.Fail fail ->
                // The hit comes first, so that a client that has seen the error finds it counted.
                ErrorResponses.prepare(withSessionPartitions(request), fail.error())
                        .map(respond -> () -> {
                            fault.onHit();
                            respond.run();
                        });
            case RequestAction.DropResponse _ ->
                request.expectsResponse() ? Optional.of(() -> dropResponse(request, fault)) : Optional.empty();
        };
    }

    private ClientRequest withSessionPartitions(ClientRequest request) {
        return request.body() instanceof FetchRequest fetch ? request.withBody(fetchSession.expand(fetch)) : request;
    }

    /** The request takes effect even if its client has given up meanwhile, as on a slow broker. */
    private void delay(ClientRequest request, RequestFault fault, int milliseconds) {
        Shard loop = request.context().shard();
        delayed = new Delayed(
                request,
                fault,
                loop.schedule(this::endDelay, TimeUnit.MILLISECONDS.toNanos(milliseconds)),
                watchers.add(channel.eventLoop(), this::endDelayIfCancelled));
        fault.onHit();
        // The watcher misses a change that came just before it was added.
        endDelayIfCancelled();
    }

    private void endDelayIfCancelled() {
        if (delayed != null && (delayed.fault().isCancelled() || lifecycle.get() != Lifecycle.RUNNING)) {
            delayed.timer().cancel();
            endDelay();
        }
    }

    private void endDelay() {
        Delayed ended = delayed;
        if (ended != null) {
            ended.unwatch().run();
            serveOrDiscard(ended.request());
            delayed = null;
            dispatchBacklog();
        }
    }

    /** The response is lost too if the connection closes before there is one, as when the broker is killed. */
    private void dropResponse(ClientRequest request, RequestFault fault) {
        dropping = true;
        AtomicBoolean counted = new AtomicBoolean();
        Runnable countHit = () -> {
            if (counted.compareAndSet(false, true)) {
                fault.onHit();
            }
        };
        var _ = channel.closeFuture().addListener(_ -> countHit.run());
        request.serve(response -> {
            countHit.run();
            // The closed connection discards the response, and releases its records.
            var _ = channel.closeFuture().addListener(_ -> request.responder().reply(response));
            var _ = channel.flush().close();
        });
    }
}
