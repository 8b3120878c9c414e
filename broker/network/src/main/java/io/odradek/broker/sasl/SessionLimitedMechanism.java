package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.wire.plugin.SaslIdentity;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Wraps a SASL mechanism and caps the session lifetime at {@code connections.max.reauth.ms}, so that clients must
 * re-authenticate.
 *
 * @param sessionMs the maximum session lifetime
 */
public record SessionLimitedMechanism(SaslMechanism mechanism, long sessionMs, InstantSource clock)
        implements SaslMechanism {
    @Override
    public String name() {
        return mechanism.name();
    }

    @Override
    public String failureMessage() {
        return mechanism.failureMessage();
    }

    @Override
    public Conversation begin() {
        return new LimitedConversation(mechanism.begin());
    }

    private final class LimitedConversation implements Conversation {
        private final Conversation conversation;

        LimitedConversation(Conversation conversation) {
            this.conversation = conversation;
        }

        @Override
        public SaslResult next(ByteString message) {
            return limited(conversation.next(message));
        }

        @Override
        public CompletableFuture<SaslResult> nextAsync(ByteString message) {
            return conversation.nextAsync(message).thenApply(this::limited);
        }

        private SaslResult limited(SaslResult result) {
            long now = clock.millis();
            return result instanceof SaslResult.Accepted(ByteString last, String user, long expiryMs)
                            && expiryMs - now > sessionMs
                    ? new SaslResult.Accepted(last, user, now + sessionMs)
                    : result;
        }

        @Override
        public String claimedUser() {
            return conversation.claimedUser();
        }

        @Override
        public Optional<String> pendingFailure() {
            return conversation.pendingFailure();
        }

        @Override
        public Optional<String> errorMessage() {
            return conversation.errorMessage();
        }

        @Override
        public SaslIdentity identity(String name, String user) {
            return conversation.identity(name, user);
        }

        @Override
        public boolean isByToken() {
            return conversation.isByToken();
        }
    }
}
