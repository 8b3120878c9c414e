package io.odradek.wire.codec;

/** A Kafka protocol message, which can be serialized in any of its versions. */
public interface Message {
    /**
     * Writes all fields of this version.
     *
     * @throws UnsupportedVersionException if a non-ignorable field is set and this version does not carry it, or
     *     if the version does not exist
     */
    void write(WireWriter out, short version);

    /** The bytes {@link #write} will produce, record data included. */
    int size(short version);

    /** How many of {@link #size}'s bytes are record data, which the writer passes on without copying. */
    default int recordBytes(short version) {
        return 0;
    }
}
