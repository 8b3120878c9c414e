package io.odradek.common.http;

/** An authenticated client. The {@link AccessControl} receives the object that the {@link Authenticator} returned. */
public interface Caller {
    /** The Kafka principal, such as {@code User:alice}. */
    String principal();

    /** False once the password has changed, the user is deleted, or the token or certificate has expired. May block. */
    default boolean isValid() {
        return true;
    }
}
