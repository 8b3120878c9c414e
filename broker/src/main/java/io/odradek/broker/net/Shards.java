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
    private final List<LoopShard> shards;
    private final EventLoopGroup controlGroup;
    private final LoopShard control;
    private final boolean epoll;
    private final List<Turn> turns;

    public Shards(int count) {
        epoll = Epoll.isAvailable();
        LoopTurns shardTurns = new LoopTurns(io(epoll));
        LoopTurns controlTurns = new LoopTurns(NioIoHandler.newFactory());
        group = new MultiThreadIoEventLoopGroup(count, threads("shard"), shardTurns);
        controlGroup = new MultiThreadIoEventLoopGroup(1, threads("control"), controlTurns);
        turns = Stream.of(shardTurns, controlTurns)
                .flatMap(t -> t.turns().stream())
                .toList();
        List<LoopShard> all = new ArrayList<>(count);
        for (EventExecutor loop : group) {
            all.add(new LoopShard((EventLoop) loop));
        }
        shards = List.copyOf(all);
        control = new LoopShard(controlGroup.next());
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
    public List<Turn> turns() {
        return turns;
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
    LoopShard of(EventLoop loop) {
        for (LoopShard shard : shards) {
            if (shard.loop() == loop) {
                return shard;
            }
        }
        throw new IllegalArgumentException("not a loop of these shards: " + loop);
    }

    /** Stops the loops; returns when their threads have ended, or after two seconds. */
    @Override
    public void close() {
        var data = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var own = controlGroup.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        data.awaitUninterruptibly(1, TimeUnit.SECONDS);
        own.awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
