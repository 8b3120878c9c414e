package io.odradek.broker.net;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.odradek.log.shard.Shard;
import io.odradek.log.shard.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The event loops: each serves connections and owns partitions; one more, which serves no
 * connection, owns what is the node's alone (its session, its metadata). Thread-safe.
 */
public final class Shards implements AutoCloseable {
    private final EventLoopGroup group;
    private final List<EventLoopShard> shards;
    private final EventLoopGroup controlGroup;
    private final EventLoopShard control;
    private final boolean epoll;
    private final List<Turn> iterations;

    public Shards(int count) {
        epoll = Epoll.isAvailable();
        IterationTrackingIoHandlerFactory shardIterations = new IterationTrackingIoHandlerFactory(io(epoll));
        IterationTrackingIoHandlerFactory controlIterations = new IterationTrackingIoHandlerFactory(NioIoHandler.newFactory());
        group = new MultiThreadIoEventLoopGroup(count, threads("shard"), shardIterations);
        controlGroup = new MultiThreadIoEventLoopGroup(1, threads("control"), controlIterations);
        iterations = Stream.of(shardIterations, controlIterations)
                .flatMap(t -> t.iterations().stream())
                .toList();
        List<EventLoopShard> all = new ArrayList<>(count);
        for (EventExecutor loop : group) {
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

    /** All but the control shard. */
    public List<Shard> all() {
        return List.copyOf(shards);
    }

    /** The shard of the node's own affairs; serves no connection. */
    public Shard control() {
        return control;
    }

    /** The heartbeat of each, the control shard's last. */
    public List<Turn> iterations() {
        return iterations;
    }

    EventLoopGroup group() {
        return group;
    }

    /** Whether the loops are native epoll loops, which want epoll's channel types. */
    boolean epoll() {
        return epoll;
    }

    /** The shard of a connection's loop. */
    @SuppressWarnings("ReferenceEquality") // There is one object to a loop.
    EventLoopShard of(EventLoop loop) {
        for (EventLoopShard shard : shards) {
            if (shard.loop() == loop) {
                return shard;
            }
        }
        throw new IllegalArgumentException("not a loop of these shards: " + loop);
    }

    /** Stops the loops; returns when their threads have ended, or after two seconds. */
    @Override
    public void close() {
        var dataShutdown = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var controlShutdown = controlGroup.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        dataShutdown.awaitUninterruptibly(1, TimeUnit.SECONDS);
        controlShutdown.awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
