package io.odradek.wire.codec;

/** A message, or the value of one of its fields, cannot be represented in the requested version. */
public final class UnsupportedVersionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnsupportedVersionException(String message) {
        super(message);
    }

    /** A non-ignorable field is set in a version that cannot carry it. */
    public static UnsupportedVersionException field(String field, short version) {
        return new UnsupportedVersionException(field + " is set, but version " + version + " does not carry it");
    }

    /** Throws if the version is outside the message's range. */
    public static void check(String message, short version, short min, short max) {
        if (version < min || version > max) {
            throw new UnsupportedVersionException(message + " has versions " + min + " to " + max + ", not " + version);
        }
    }
}
