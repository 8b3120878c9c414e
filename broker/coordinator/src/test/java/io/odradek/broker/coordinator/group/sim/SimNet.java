package io.odradek.broker.coordinator.group.sim;

import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.TopicVisibility;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The network between members and coordinators, which delays, drops and duplicates messages. A member's requests arrive
 * in order, as on one connection, except optionally for stale requests from a previous connection.
 */
final class SimNet {
    private final SimWorld world;
    private final SimHost host;
    private final boolean deliversStale;
    private final Map<String, Long> lastArrivalMs = new HashMap<>();

    SimNet(SimWorld world, SimHost host, boolean deliversStale) {
        this.world = world;
        this.host = host;
        this.deliversStale = deliversStale;
    }

    /**
     * @param sent receives a response when it leaves the coordinator, whether it arrives or not
     * @param arrived receives it at the member, if ever
     */
    <R> void call(String member, int version, SimHost.Request<R> request, Consumer<R> sent, Consumer<R> arrived) {
        if (world.faults && world.chance(0.03)) {
            return;
        }
        if (world.faults && deliversStale && world.chance(0.03)) {
            world.after(world.between(1, 8_000), () -> arrive(member, version, request, sent, arrived));
            if (world.chance(0.5)) {
                return;
            }
        }
        long at = Math.max(world.nowMs() + delay(), lastArrivalMs.getOrDefault(member, 0L));
        lastArrivalMs.put(member, at);
        world.after(at - world.nowMs(), () -> arrive(member, version, request, sent, arrived));
        if (world.faults && world.chance(0.03)) {
            // The request is duplicated, but a connection delivers each response once and in order.
            world.after(at - world.nowMs(), () -> arrive(member, version, request, sent, _ -> {}));
        }
    }

    private int delay() {
        if (!world.faults) {
            return world.between(1, 5);
        }
        return world.chance(0.02) ? world.between(500, 4_000) : world.between(1, 100);
    }

    private <R> void arrive(
            String member, int version, SimHost.Request<R> request, Consumer<R> sent, Consumer<R> arrived) {
        host.submit(
                new RequestOrigin((short) version, member, "/10.0.0.1", TopicVisibility.ALL),
                new ReplyTo<R>() {
                    private boolean responded;

                    @Override
                    public void send(R response) {
                        if (responded) {
                            throw new AssertionError("responded twice: " + response);
                        }
                        responded = true;
                        if (response instanceof Message message) {
                            short v = (short) version;
                            message.write(new WireWriter(ByteBuffer.allocate(message.size(v))), v);
                        }
                        sent.accept(response);
                        if (!world.faults || !world.chance(0.03)) {
                            world.after(delay(), () -> arrived.accept(response));
                        }
                    }

                    @Override
                    public void fail(ErrorCode error) {
                        throw new AssertionError("only the runtime may fail a request: " + error);
                    }
                },
                request);
    }
}
