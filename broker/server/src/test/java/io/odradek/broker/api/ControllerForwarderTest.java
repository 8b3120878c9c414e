package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.support.ManualShard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.UpdateMirrorsRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ControllerForwarderTest {
    @Test
    void aRefusalByAnOlderControllerNamesTheApi() {
        assertEquals(
                List.of(
                        new Outcome.Failed(
                                ErrorCode.UNSUPPORTED_VERSION,
                                "The active controller does not support version 0 of UpdateMirrors requests. Upgrade all controllers to this broker's release first.")),
                refuse("The controller does not handle null requests.", 0));
    }

    @Test
    void theErrorOfAnExecutedRequestKeepsItsMessage() {
        assertEquals(
                List.of(new Outcome.Failed(ErrorCode.UNSUPPORTED_VERSION, "It needs version 1.")),
                refuse("It needs version 1.", 1));
    }

    private static List<Outcome> refuse(String message, long metadataOffset) {
        var shard = new ManualShard();
        ControllerForwarder.Target controller = (_, _) -> CompletableFuture.completedFuture(ForwardResponse.newBuilder()
                .setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .setErrorMessage(message)
                .setMetadataOffset(metadataOffset)
                .build());
        var waits = new MetadataOffsetWaiters(
                shard, TestImages.view(TestImages.image(List.of(), List.of()).apply(1, 1, List.of())));
        List<Outcome> outcomes = new ArrayList<>();
        new ControllerForwarder(controller, waits, new RequestIdGenerator(new UUID(7, 7)), 1000)
                .forward(HandlerCall.context(0), new UpdateMirrorsRequest(ByteBuffer.allocate(0)), outcomes::add);
        shard.run();
        return outcomes;
    }
}
