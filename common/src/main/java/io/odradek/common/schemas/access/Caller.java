package io.odradek.common.schemas.access;

/** An authenticated client. The {@link AccessControl} receives the object that the {@link Authenticator} returned. */
public interface Caller {
    /** The Kafka principal, such as {@code User:alice}. */
    String principal();
}
