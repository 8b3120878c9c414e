package io.odradek.broker.api;

import io.odradek.broker.net.ApiHandler;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslAuthenticateResponse;
import io.odradek.wire.message.SaslHandshakeRequest;
import io.odradek.wire.message.SaslHandshakeResponse;
import java.util.List;

/**
 * What clients may ask for in good faith and this version does not do: SASL. They get an error that
 * is not worth a retry, at once, instead of a wait that ends in a time-out. APIs that are in no list
 * of handlers are not offered at all; a client sees that in ApiVersions.
 */
public final class UnsupportedApis {
    private UnsupportedApis() {}

    public static List<ApiHandler<?>> handlers() {
        return List.of(
                new RejectingHandler<>(ApiKey.SASL_HANDSHAKE, UnsupportedApis::saslHandshake),
                new RejectingHandler<>(ApiKey.SASL_AUTHENTICATE, UnsupportedApis::authenticate));
    }

    /** As Apache Kafka answers on a listener where nobody has to say who he is. */
    private static SaslHandshakeResponse saslHandshake(SaslHandshakeRequest request, short version) {
        return new SaslHandshakeResponse(ErrorCode.ILLEGAL_SASL_STATE.code(), List.of());
    }

    private static SaslAuthenticateResponse authenticate(SaslAuthenticateRequest request, short version) {
        return SaslAuthenticateResponse.builder()
                .errorCode(ErrorCode.ILLEGAL_SASL_STATE.code())
                .errorMessage("This listener asks nobody to authenticate: use security.protocol=PLAINTEXT.")
                .build();
    }
}
