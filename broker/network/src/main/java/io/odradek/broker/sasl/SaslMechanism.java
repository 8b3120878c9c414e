package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.wire.plugin.SaslIdentity;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The server side of a SASL mechanism. Thread-safe. */
public interface SaslMechanism {
    String name();

    Conversation begin();

    /** The error message for a rejected client. It uses Apache Kafka's wording, because users search for it. */
    default String failureMessage() {
        return "Authentication failed during authentication due to invalid credentials with SASL mechanism " + name();
    }

    /** One authentication exchange with a client, which the client starts. */
    interface Conversation {
        /** May block; event loops call {@link #nextAsync}. */
        SaslResult next(ByteString message);

        /** Never blocks, and completes on any thread. Mechanisms that block override it. */
        default CompletableFuture<SaslResult> nextAsync(ByteString message) {
            return CompletableFuture.completedFuture(message)
                    .thenApply(this::next)
                    .exceptionally(e -> new SaslResult.Rejected(
                            "the client's message could not be processed: " + AuthFailureMessages.describe(e)));
        }

        /** The unverified name that the client gave, for the audit log; empty if unknown. */
        default String claimedUser() {
            return "";
        }

        /** The reason, if the last challenge was an error report that the client has yet to acknowledge. */
        default Optional<String> pendingFailure() {
            return Optional.empty();
        }

        /**
         * The error message for a rejected client, if it differs from the mechanism's
         * {@link SaslMechanism#failureMessage}.
         */
        default Optional<String> errorMessage() {
            return Optional.empty();
        }

        /** What a principal builder sees of a client that was accepted as {@code user}. */
        default SaslIdentity identity(String mechanism, String user) {
            return new SaslIdentity(mechanism, user, null, isByToken() ? Map.of("tokenauth", "true") : Map.of(), null);
        }

        /** Whether the client authenticates with a delegation token (KIP-48). */
        default boolean isByToken() {
            return false;
        }
    }

    sealed interface SaslResult {
        /** The client must send another message. */
        record Challenge(ByteString message) implements SaslResult {}

        /**
         * The client is authenticated.
         *
         * @param message the final message to the client
         * @param expiryMs when its credential expires, in epoch milliseconds; {@link Long#MAX_VALUE} for never
         */
        record Accepted(ByteString message, String user, long expiryMs) implements SaslResult {
            public Accepted(ByteString message, String user) {
                this(message, user, Long.MAX_VALUE);
            }
        }

        /**
         * @param reason a phrase for the broker's log; it is not sent to the client
         */
        record Rejected(String reason) implements SaslResult {}

        /**
         * The credentials cannot be verified yet, and the client should retry soon. Most clients would treat a
         * rejection as fatal.
         *
         * @param reason a phrase for the broker's log
         */
        record Deferred(String reason) implements SaslResult {}
    }
}
