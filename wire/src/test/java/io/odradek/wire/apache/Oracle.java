package io.odradek.wire.apache;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Apache Kafka's codec behind an interface without Apache's types, so that two releases can be loaded side by side. */
public interface Oracle {
    /** What {@link #get} returns for a field that Apache's class does not have. */
    Object MISSING = new Object();

    /** The versions of a message, or an empty range. */
    Versions versions(String message);

    record Versions(int min, int max) {}

    /** A random serialized message according to Apache's schema. Every field is set. */
    byte[] random(String message, short version, RandomGenerator random);

    Object read(String message, short version, byte[] bytes);

    /** A message with Apache's default values. */
    Object defaults(String message);

    /** The bytes, or null if Apache's class refuses to write the message in this version. */
    byte @Nullable [] write(Object theirs, short version);

    /**
     * A field by its accessor: numbers, strings, UUIDs, byte buffers, lists of such, or another of
     * their objects.
     */
    @Nullable
    Object get(Object theirs, String field);
}
