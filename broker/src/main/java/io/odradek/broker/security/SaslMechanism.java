package io.odradek.broker.security;

import com.google.protobuf.ByteString;
import io.odradek.wire.plugin.SaslIdentity;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A way for clients to show who they are. Thread-safe. */
public interface SaslMechanism {
    String name();

    Conversation begin();

    /** What a client hears that is refused, as Apache Kafka words it: people search for that. */
    default String failureMessage() {
        return "Authentication failed during authentication due to invalid credentials with SASL mechanism " + name();
    }

    /** With one client, in turns that begin with the client's. */
    interface Conversation {
        /** May block; event loops call {@link #nextAsync}. */
        SaslResult next(ByteString message);

        /** Never blocks, and completes on any thread. Mechanisms that block override it. */
        default CompletableFuture<SaslResult> nextAsync(ByteString message) {
            return CompletableFuture.completedFuture(message)
                    .thenApply(this::next)
                    .exceptionally(e -> new SaslResult.Rejected("its message cannot be processed: " + AuthFailureMessages.describe(e)));
        }

        /** The unverified name that the client gave, for the audit log; empty if unknown. */
        default String claimedUser() {
            return "";
        }

        /** The reason, if the last challenge was an error report that the client has yet to acknowledge. */
        default Optional<String> pendingFailure() {
            return Optional.empty();
        }

        /** The error for a refused client, if it is not the mechanism's {@link SaslMechanism#failureMessage}. */
        default Optional<String> errorMessage() {
            return Optional.empty();
        }

        /** What a principal builder sees of a client that was accepted as {@code user}. */
        default SaslIdentity identity(String mechanism, String user) {
            return new SaslIdentity(mechanism, user, null, isByToken() ? Map.of("tokenauth", "true") : Map.of(), null);
        }

        /** Whether the client shows a delegation token (KIP-48). */
        default boolean isByToken() {
            return false;
        }
    }

    sealed interface SaslResult {
        /** The client has to answer. */
        record Challenge(ByteString message) implements SaslResult {}

        /**
         * It is who it says.
         *
         * @param message the last one to it
         * @param expiryMs when what it showed ends, in milliseconds since 1970; {@link Long#MAX_VALUE}: never
         */
        record Accepted(ByteString message, String user, long expiryMs) implements SaslResult {
            public Accepted(ByteString message, String user) {
                this(message, user, Long.MAX_VALUE);
            }
        }

        /**
         * @param reason for this broker's operator, to end a sentence; the client is not told
         */
        record Rejected(String reason) implements SaslResult {}

        /**
         * It may be who it says, and should try again soon: a refusal would be the end for most clients.
         *
         * @param reason for this broker's operator, to end a sentence
         */
        record Deferred(String reason) implements SaslResult {}
    }
}
