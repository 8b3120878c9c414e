package io.odradek.controller.server.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.mirror.MirrorCommands;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.message.UpdateMirrorsRequest;
import io.odradek.wire.message.UpdateMirrorsResponse;
import java.nio.ByteBuffer;

/** UpdateMirrors, with which brokers change the metadata of cluster mirrors. */
final class UpdateMirrorsApi {
    private UpdateMirrorsApi() {}

    static MirrorCommand read(WireReader in, short version) {
        try {
            return MirrorCommand.parseFrom(
                    UpdateMirrorsRequest.read(in, version).body());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("The mirror command is malformed: " + e.getMessage());
        }
    }

    static ForwardedRequestHandler.Call<MirrorResult> call(
            MirrorCommand command, PolicyVerdicts policies, long wallMs) {
        return new ForwardedRequestHandler.Call<>(
                ControllerState.Command.of(context -> MirrorCommands.decide(context, command, policies, wallMs)),
                result -> new UpdateMirrorsResponse(ByteBuffer.wrap(result.toByteArray())));
    }
}
