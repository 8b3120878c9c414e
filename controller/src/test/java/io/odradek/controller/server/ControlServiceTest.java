package io.odradek.controller.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ManualShard;
import io.odradek.controller.runtime.ScriptedRaft;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.SessionResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ControlServiceTest {
    private final ManualShard shard = new ManualShard();
    private final ControllerLoop loop =
            new ControllerLoop(shard, ControllerSettings.of("cluster", Map.of()), new SplittableRandom(1));
    private final ScriptedRaft raft = new ScriptedRaft(loop);
    private final ControlServiceGrpc.AsyncService service = ControlServer.service(
            shard, loop, new BrokerLivenessMonitor(shard, loop, (_, _) -> {}), raft, "CONTROLLER");

    @Test
    void sessionsBeyondTheLimitAreRefusedUntilAnotherEnds() {
        var replies = new Replies<SessionResponse>();
        var sessions = Stream.generate(() -> service.session(replies))
                .limit(4_096 + 100)
                .toList();
        shard.run();
        assertEquals(Collections.nCopies(100, Status.Code.RESOURCE_EXHAUSTED), replies.errors);

        sessions.getFirst().onCompleted();
        var _ = service.session(replies);
        shard.run();
        assertEquals(100, replies.errors.size());
    }

    private static final class Replies<T> extends ServerCallStreamObserver<T> {

        final List<Status.Code> errors = new ArrayList<>();

        @Override
        public void onNext(T message) {}

        @Override
        public void onError(Throwable failure) {
            errors.add(Status.fromThrowable(failure).getCode());
        }

        @Override
        public void onCompleted() {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}
    }
}
