package io.odradek.broker.control;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A SASL message on a connection to a controller. Each frame is a type byte, a 4-byte length and the payload. gRPC's bytes
 * travel in {@link Type#DATA} frames, so that a peer can re-authenticate without closing its connection, which the
 * controller would take for the death of a broker.
 */
record SaslFrame(Type type, ByteString payload) {
    static final int HEADER_BYTES = 5;

    /** The codes are on the wire. None is the first byte of TLS or of HTTP/2. */
    enum Type {
        /** To the controller: the name of a mechanism. The first {@link #RESPONSE} follows at once. */
        BEGIN(1),
        /** To the controller: a message of the mechanism. */
        RESPONSE(2),
        /** From the controller: a message of the mechanism. */
        CHALLENGE(3),
        /** From the controller: the session's lifetime in milliseconds (8 bytes, 0 for unlimited), and a last message. */
        ACCEPTED(4),
        /** From the controller: the reason, as text. */
        REFUSED(5),
        DATA(6);

        final int code;

        Type(int code) {
            this.code = code;
        }

        static Optional<Type> of(int code) {
            for (Type type : values()) {
                if (type.code == code) {
                    return Optional.of(type);
                }
            }
            return Optional.empty();
        }
    }

    static SaslFrame accepted(long lifetimeMs, ByteString last) {
        return new SaslFrame(
                Type.ACCEPTED,
                ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES)
                                .putLong(lifetimeMs)
                                .flip())
                        .concat(last));
    }

    /** The payload may hold a password. */
    @Override
    public String toString() {
        return "SaslFrame[" + type + "]";
    }
}
