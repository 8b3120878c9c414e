package io.odradek.common.http;

/** The contents of a request's {@code Authorization} header. {@code toString} never shows a secret. */
public sealed interface Credentials {
    /** No header. The client may still have sent a certificate: see {@link Peer#tlsSession()}. */
    record None() implements Credentials {}

    record Basic(String user, String password) implements Credentials {
        @Override
        public String toString() {
            return "Basic[hidden]";
        }
    }

    record Bearer(String token) implements Credentials {
        @Override
        public String toString() {
            return "Bearer[hidden]";
        }
    }
}
