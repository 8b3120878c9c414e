package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.RefreshingCredential.Expiring;
import io.odradek.wire.plugin.SaslClientPlugin;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The client side of a mechanism whose login module or callback handler is a plug-in. */
public record PluginLogin(String mechanism, RefreshingCredential<SaslClientPlugin.Credentials> credentials)
        implements SaslLogin {
    /** Has the plug-in log in. */
    public record Source(SaslClientPlugin plugin) implements RefreshingCredential.Source<SaslClientPlugin.Credentials> {
        @Override
        public Expiring<SaslClientPlugin.Credentials> fetch() throws IOException {
            try {
                SaslClientPlugin.Credentials obtained = plugin.logIn().join();
                return new Expiring<>(obtained, obtained.expiresAtMs());
            } catch (CompletionException e) {
                throw new IOException(AuthFailureMessages.describe(e));
            }
        }

        @Override
        public String name() {
            return "the credentials of a login plug-in";
        }
    }

    @Override
    public boolean hasFixedUser() {
        return false;
    }

    /** Empty, because only the plug-in knows it. */
    @Override
    public String user() {
        return "";
    }

    @Override
    public Conversation begin(String host) {
        return new Exchange(credentials.current().begin(host));
    }

    private record Exchange(SaslClientPlugin.Exchange steps) implements Conversation {
        @Override
        public CompletableFuture<ByteString> firstAsync() {
            return steps.first().thenApply(ByteString::copyFrom);
        }

        @Override
        public CompletableFuture<Optional<ByteString>> nextAsync(ByteString challenge) {
            return steps.next(challenge.toByteArray()).thenApply(response -> response.map(ByteString::copyFrom));
        }

        @Override
        public ByteString first() throws LoginFailedException {
            return await(firstAsync());
        }

        @Override
        public Optional<ByteString> next(ByteString challenge) throws LoginFailedException {
            return await(nextAsync(challenge));
        }

        private static <T> T await(CompletableFuture<T> step) throws LoginFailedException {
            try {
                return step.join();
            } catch (CompletionException e) {
                throw new LoginFailedException(AuthFailureMessages.describe(e));
            }
        }
    }
}
