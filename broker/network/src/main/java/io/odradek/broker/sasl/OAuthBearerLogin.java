package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Optional;

/**
 * The client side of SASL OAUTHBEARER; see {@link OAuthBearerMechanism}.
 *
 * @param extensions sent with the token (KIP-342)
 */
public record OAuthBearerLogin(RefreshingCredential<TokenRetriever.Token> token, Map<String, String> extensions)
        implements SaslLogin {
    @Override
    public String mechanism() {
        return OAuthBearerMechanism.NAME;
    }

    @Override
    public boolean hasFixedUser() {
        return false;
    }

    @Override
    public String user() {
        return token.current().user();
    }

    @Override
    public Conversation begin(String host) {
        return new Conversation() {
            @Override
            public ByteString first() {
                return new OAuthBearerMessage("", token.current().value(), extensions).toBytes();
            }

            // A challenge is an error report, which the server expects to be acknowledged before it fails the login.
            @Override
            public Optional<ByteString> next(ByteString challenge) {
                return challenge.isEmpty()
                        ? Optional.empty()
                        : Optional.of(ByteString.copyFromUtf8(OAuthBearerMessage.SEPARATOR));
            }
        };
    }

    @Override
    public String toString() {
        return "OAuthBearerLogin[" + user() + "]";
    }
}
