package io.odradek.wire.plugin;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * The server side of PLAIN, SCRAM or OAUTHBEARER with a plug-in's callback handler. It replaces the built-in mechanism on its
 * listener entirely, including the parsing of the client's messages.
 */
public interface SaslServerPlugin {
    /** Starts one authentication. Does not block. */
    Exchange begin();

    /** One authentication. The next message may be passed only after the previous step has completed. */
    interface Exchange {
        CompletableFuture<Step> evaluate(byte[] message);
    }

    sealed interface Step {
        /** The client must respond to {@code message}. */
        record Challenge(ByteBuffer message) implements Step {}

        /**
         * @param message the last message to the client
         * @param expiresAtMs when the credential expires, in epoch milliseconds; {@link Long#MAX_VALUE} for never
         * @param byDelegationToken whether the client authenticated with a delegation token
         */
        record Accepted(ByteBuffer message, SaslIdentity identity, long expiresAtMs, boolean byDelegationToken)
                implements Step {}

        /**
         * @param reason for the log: one line, without credentials
         * @param clientMessage for the SaslAuthenticate response
         */
        record Refused(String reason, String clientMessage) implements Step {}
    }
}
