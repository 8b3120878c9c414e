package io.odradek.wire.coordinator;

import io.odradek.wire.codec.Message;

/** The key of a coordinator record. On disk: its type (16 bits), then its fields in version 0. */
public interface CoordinatorKey extends Message {
    /** The id of the record's type. */
    short type();
}
