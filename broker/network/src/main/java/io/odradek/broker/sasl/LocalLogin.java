package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.SaslMechanism.Conversation;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import java.util.Map;
import java.util.Optional;

/**
 * Plays the client of a SASL exchange within the node, for credentials that arrived over HTTP. The listener's own
 * mechanism decides, so plug-ins apply. The methods block, and never return a challenge.
 */
public final class LocalLogin {
    private LocalLogin() {}

    /** For PLAIN and SCRAM. */
    public static SaslResult withPassword(Conversation server, SaslLogin login) {
        try {
            SaslLogin.Conversation client = login.begin("");
            SaslResult result = send(server, client.first());
            if (result instanceof SaslResult.Challenge(ByteString challenge)) {
                Optional<ByteString> proof = client.next(challenge);
                if (proof.isPresent()) {
                    result = send(server, proof.get());
                }
            }
            return complete(result);
        } catch (SaslLogin.LoginFailedException e) {
            return new SaslResult.Rejected(AuthFailureMessages.describe(e));
        }
    }

    /** For OAUTHBEARER. */
    public static SaslResult withToken(Conversation server, String token) {
        if (token.contains(OAuthBearerMessage.SEPARATOR)) {
            return new SaslResult.Rejected("the token is malformed");
        }
        SaslResult result = send(server, new OAuthBearerMessage("", token, Map.of()).toBytes());
        // A challenge is an error report, which the client must acknowledge.
        return complete(
                result instanceof SaslResult.Challenge
                        ? send(server, ByteString.copyFromUtf8(OAuthBearerMessage.SEPARATOR))
                        : result);
    }

    private static SaslResult send(Conversation server, ByteString message) {
        return server.nextAsync(message).join();
    }

    private static SaslResult complete(SaslResult result) {
        return result instanceof SaslResult.Challenge ? new SaslResult.Rejected("the exchange did not finish") : result;
    }
}
