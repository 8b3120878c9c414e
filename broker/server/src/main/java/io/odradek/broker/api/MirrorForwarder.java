package io.odradek.broker.api;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.mirror.host.MirrorController;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.message.UpdateMirrorsRequest;
import io.odradek.wire.message.UpdateMirrorsResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of cluster mirrors to the active controller. Thread-safe.
 *
 * @param own the broker's own request context
 */
public record MirrorForwarder(
        RequestContext own, ControllerForwarder forwarder, MetadataView view, MetadataOffsetWaiters waits)
        implements MirrorController {
    private static final long TIMEOUT_MS = 10_000;

    @Override
    public CompletableFuture<MirrorResult> submit(@Nullable RequestContext client, MirrorCommand command) {
        var result = new CompletableFuture<ControllerForwarder.Outcome>();
        forwarder.forward(
                client == null ? own : client,
                new UpdateMirrorsRequest(ByteBuffer.wrap(command.toByteArray())),
                (short) 0,
                TIMEOUT_MS,
                result::complete);
        return result.thenApply(outcome -> switch (outcome) {
            case ControllerForwarder.Outcome.Responded(Response response) -> parse((UpdateMirrorsResponse) response);
            case ControllerForwarder.Outcome.Failed(ErrorCode error, String message) ->
                throw new MirrorException(error, message);
        });
    }

    private static MirrorResult parse(UpdateMirrorsResponse response) {
        try {
            return MirrorResult.parseFrom(response.body());
        } catch (InvalidProtocolBufferException _) {
            throw MirrorException.retriable("The controller sent a malformed response.");
        }
    }

    @Override
    public CompletableFuture<ClusterImage> latestImage() {
        return new LatestImage(own, forwarder, view, waits).get(MirrorException::retriable);
    }
}
