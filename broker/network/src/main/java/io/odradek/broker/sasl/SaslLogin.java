package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The client side of a SASL mechanism, with which this node authenticates to others. Thread-safe. */
public interface SaslLogin {
    /** The mechanism's name. */
    String mechanism();

    /** The user that other nodes see. */
    String user();

    /** False if only a token or a plug-in determines {@link #user}. */
    default boolean hasFixedUser() {
        return true;
    }

    /** For SCRAM, a credential that accepts this login, for controllers that cannot read the metadata yet. */
    default Optional<ScramCredential> credential() {
        return Optional.empty();
    }

    /**
     * Does not block.
     *
     * @param host the name under which the other node is reached; Kerberos requests a ticket for it
     */
    Conversation begin(String host);

    /**
     * One authentication exchange with another node, which this node starts. Event loops use the asynchronous methods.
     */
    interface Conversation {
        /** May block. */
        ByteString first() throws LoginFailedException;

        /**
         * The next message; empty when the login is complete. May block.
         *
         * @throws LoginFailedException when the other node is not the expected one
         */
        Optional<ByteString> next(ByteString challenge) throws LoginFailedException;

        /** {@link #first} without blocking; completes on any thread. */
        default CompletableFuture<ByteString> firstAsync() {
            try {
                return CompletableFuture.completedFuture(first());
            } catch (LoginFailedException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** {@link #next} without blocking; completes on any thread. */
        default CompletableFuture<Optional<ByteString>> nextAsync(ByteString challenge) {
            try {
                return CompletableFuture.completedFuture(next(challenge));
            } catch (LoginFailedException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    final class LoginFailedException extends Exception {
        private static final long serialVersionUID = 1;

        LoginFailedException(String message) {
            super(message);
        }
    }
}
