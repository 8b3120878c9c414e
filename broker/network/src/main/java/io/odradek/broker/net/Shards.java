package io.odradek.broker.net;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.odradek.log.io.IoUring;
import io.odradek.log.shard.Shard;
import io.odradek.log.shard.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The node's event loops. Each serves connections and owns partitions. An additional control event loop serves no
 * client connections and owns node-wide state: the controller session and the metadata. Thread-safe.
 */
public final class Shards implements AutoCloseable {
    private final EventLoopGroup group;
    private final List<EventLoopShard> shards;
    private final EventLoopGroup controlGroup;
    private final EventLoopShard control;
    private final boolean epoll;
    private final List<Turn> iterations;
    private final NetworkInterceptor interceptor;

    public Shards(int count) {
        this(count, NetworkInterceptor.NONE, Epoll.isAvailable());
    }

    /**
     * The event loops of an embedded broker. They use NIO, because the JVM may not permit native access.
     *
     * @param interceptor receives the listeners and connections that run on these event loops
     */
    public Shards(int count, NetworkInterceptor interceptor) {
        this(count, interceptor, false);
    }

    private Shards(int count, NetworkInterceptor interceptor, boolean epoll) {
        this.interceptor = interceptor;
        this.epoll = epoll;
        boolean rings = IoUring.isEnabled() && epoll && IoUring.probe();
        IterationTrackingIoHandlerFactory shardIterations = new IterationTrackingIoHandlerFactory(io(epoll));
        IterationTrackingIoHandlerFactory controlIterations =
                new IterationTrackingIoHandlerFactory(NioIoHandler.newFactory());
        group = new MultiThreadIoEventLoopGroup(count, threads("shard"), shardIterations);
        controlGroup = new MultiThreadIoEventLoopGroup(1, threads("control"), controlIterations);
        iterations = Stream.of(shardIterations, controlIterations)
                .flatMap(t -> t.iterations().stream())
                .toList();
        List<EventLoopShard> all = new ArrayList<>(count);
        for (EventExecutor loop : group) {
            DeferredWakeups.enable((EventLoop) loop);
            if (rings) {
                EpollRingHandle.attach((IoEventLoop) loop);
            }
            all.add(new EventLoopShard((EventLoop) loop));
        }
        shards = List.copyOf(all);
        control = new EventLoopShard(controlGroup.next());
    }

    private static DefaultThreadFactory threads(String name) {
        return new DefaultThreadFactory("odradek-" + name, true);
    }

    private static IoHandlerFactory io(boolean epoll) {
        return epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    public int count() {
        return shards.size();
    }

    public Shard shard(int index) {
        return shards.get(index);
    }

    /** Returns all event loops except the control event loop. */
    public List<Shard> all() {
        return List.copyOf(shards);
    }

    /** Returns the control event loop, which serves no client connections. */
    public Shard control() {
        return control;
    }

    /** Returns the iteration tracker of each event loop, that of the control event loop last. */
    public List<Turn> iterations() {
        return iterations;
    }

    public NetworkInterceptor interceptor() {
        return interceptor;
    }

    EventLoopGroup group() {
        return group;
    }

    /** Whether the event loops use native epoll, which requires epoll channel types. */
    public boolean epoll() {
        return epoll;
    }

    /** Returns the {@link Shard} for a Netty event loop. */
    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    EventLoopShard of(EventLoop loop) {
        for (EventLoopShard shard : shards) {
            if (shard.loop() == loop) {
                return shard;
            }
        }
        throw new IllegalArgumentException("Event loop does not belong to this node: " + loop);
    }

    /** Stops the event loops, waiting up to 2 s for their threads to exit. */
    @Override
    public void close() {
        var dataShutdown = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var controlShutdown = controlGroup.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        dataShutdown.awaitUninterruptibly(1, TimeUnit.SECONDS);
        controlShutdown.awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
