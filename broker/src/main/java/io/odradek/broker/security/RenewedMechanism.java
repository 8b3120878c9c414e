package io.odradek.broker.security;

import com.google.protobuf.ByteString;
import io.odradek.wire.plugin.SaslIdentity;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A mechanism whose users show again who they are, as {@code connections.max.reauth.ms} has it.
 *
 * @param sessionMs how long once is enough
 */
public record RenewedMechanism(SaslMechanism mechanism, long sessionMs, InstantSource clock) implements SaslMechanism {
    @Override
    public String name() {
        return mechanism.name();
    }

    @Override
    public String refusal() {
        return mechanism.refusal();
    }

    @Override
    public Conversation begin() {
        return new Limited(mechanism.begin());
    }

    private final class Limited implements Conversation {
        private final Conversation conversation;

        Limited(Conversation conversation) {
            this.conversation = conversation;
        }

        @Override
        public Turn next(ByteString message) {
            return limited(conversation.next(message));
        }

        @Override
        public CompletableFuture<Turn> nextAsync(ByteString message) {
            return conversation.nextAsync(message).thenApply(this::limited);
        }

        private Turn limited(Turn turn) {
            long now = clock.millis();
            return turn instanceof Turn.Accepted(ByteString last, String user, long until) && until - now > sessionMs
                    ? new Turn.Accepted(last, user, now + sessionMs)
                    : turn;
        }

        @Override
        public String claimedUser() {
            return conversation.claimedUser();
        }

        @Override
        public Optional<String> pendingRefusal() {
            return conversation.pendingRefusal();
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
