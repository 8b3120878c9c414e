package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import java.util.Optional;

/** The client side of SASL PLAIN; see {@link PlainMechanism}. */
public record PlainLogin(String user, String password) implements SaslLogin {
    @Override
    public String mechanism() {
        return PlainMechanism.NAME;
    }

    @Override
    public Conversation begin(String host) {
        return new Conversation() {
            @Override
            public ByteString first() {
                return ByteString.copyFromUtf8("\0" + user + "\0" + password);
            }

            @Override
            public Optional<ByteString> next(ByteString challenge) {
                return Optional.empty();
            }
        };
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "PlainLogin[" + user + "]";
    }
}
