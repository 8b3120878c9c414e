package io.odradek.controller.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.CreateDelegationTokenResponse;
import io.odradek.wire.runtime.ControlTarget;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class ForwardedRequestHandlerTest {
    @Test
    void aResponseThatNoBrokerWouldAcceptIsReplacedByTheReason() {
        var huge = CreateDelegationTokenResponse.builder()
                .hmac(ByteBuffer.allocate(ControlTarget.ANSWER_BYTES_MAX))
                .build();
        ForwardResponse response = ForwardedRequestHandler.encode(huge, (short) 3, 1);
        assertEquals(ErrorCode.INVALID_REQUEST.code(), response.getErrorCode());
        assertTrue(response.getErrorMessage().startsWith("The request was executed"), response::getErrorMessage);
    }
}
