package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.wire.plugin.SaslIdentity;
import io.odradek.wire.plugin.SaslServerPlugin;
import io.odradek.wire.plugin.SaslServerPlugin.Step;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A SASL mechanism whose credentials are checked by a callback handler plug-in. If the plug-in fails or times out, the
 * client is rejected.
 */
public record PluginMechanism(String name, SaslServerPlugin plugin) implements SaslMechanism {
    @Override
    public Conversation begin() {
        return new Exchange(plugin.begin());
    }

    private static final class Exchange implements Conversation {
        private final SaslServerPlugin.Exchange exchange;
        private volatile @Nullable Step last;

        Exchange(SaslServerPlugin.Exchange exchange) {
            this.exchange = exchange;
        }

        @Override
        public SaslResult next(ByteString message) {
            return nextAsync(message).join();
        }

        @Override
        public CompletableFuture<SaslResult> nextAsync(ByteString message) {
            return CompletableFuture.completedFuture(message.toByteArray())
                    .thenCompose(exchange::evaluate)
                    .thenApply(this::toResult)
                    .exceptionally(e ->
                            new SaslResult.Rejected("the callback handler failed: " + AuthFailureMessages.describe(e)));
        }

        private SaslResult toResult(Step step) {
            last = step;
            return switch (step) {
                case Step.Challenge challenge -> new SaslResult.Challenge(ByteString.copyFrom(challenge.message()));
                case Step.Accepted accepted ->
                    new SaslResult.Accepted(
                            ByteString.copyFrom(accepted.message()),
                            accepted.identity().authorizationId(),
                            accepted.expiresAtMs());
                case Step.Refused rejected -> new SaslResult.Rejected(AuthFailureMessages.oneLine(rejected.reason()));
            };
        }

        @Override
        public boolean isByToken() {
            return last instanceof Step.Accepted accepted && accepted.byDelegationToken();
        }

        @Override
        public SaslIdentity identity(String mechanism, String user) {
            return last instanceof Step.Accepted accepted ? accepted.identity() : new SaslIdentity(mechanism, user);
        }

        @Override
        public Optional<String> errorMessage() {
            return last instanceof Step.Refused rejected ? Optional.of(rejected.clientMessage()) : Optional.empty();
        }
    }
}
