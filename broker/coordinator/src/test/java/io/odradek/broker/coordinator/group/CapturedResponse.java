package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Captures the single response to a request, and checks that it serializes in the request's version. */
final class CapturedResponse<R> implements ReplyTo<R> {
    private final short version;
    private @Nullable R response;
    private @Nullable ErrorCode failure;

    CapturedResponse(int version) {
        this.version = (short) version;
    }

    @Override
    public void send(R response) {
        assertFalse(isDone(), () -> "responded twice: " + this.response + ", then " + response);
        if (response instanceof Message message) {
            message.write(new WireWriter(ByteBuffer.allocate(message.size(version))), version);
        }
        this.response = response;
    }

    @Override
    public void fail(ErrorCode error) {
        assertFalse(isDone(), () -> "responded twice: " + this.response + ", then " + error);
        this.failure = error;
    }

    boolean isDone() {
        return response != null || failure != null;
    }

    R get() {
        assertNull(failure);
        return Objects.requireNonNull(response, "no response yet");
    }
}
