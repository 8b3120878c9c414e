package io.odradek.log.batch;

/**
 * Bytes that are no record, or a compressed payload that does not unpack within its bound, or not
 * at all for want of its codec.
 */
public final class MalformedRecordException extends RuntimeException {

    private final RejectReason reason;

    public MalformedRecordException(String message) {
        this(RejectReason.CORRUPT, message);
    }

    MalformedRecordException(String message, Throwable cause) {
        super(message, cause);
        this.reason = RejectReason.CORRUPT;
    }

    /** For bytes that can be read, but may not be there. */
    MalformedRecordException(RejectReason reason, String message) {
        super(message);
        this.reason = reason;
    }

    private MalformedRecordException(Compression codec, Error cause) {
        super(
                codec.configName()
                        + " cannot be used here, for its native library does not load ("
                        + cause
                        + "); give -Djava.io.tmpdir a folder that is not mounted noexec, and restart",
                cause);
        this.reason = RejectReason.UNUSABLE_CODEC;
    }

    /** Nothing is known to be wrong with the bytes. */
    static MalformedRecordException unusable(Compression codec, Error cause) {
        if (cause instanceof VirtualMachineError fatal) {
            throw fatal;
        }
        return new MalformedRecordException(codec, cause);
    }

    /** Whether another process could read it. */
    public boolean isForWantOfCodec() {
        return reason == RejectReason.UNUSABLE_CODEC;
    }

    /** As what a producer is told about it. */
    public RejectReason reason() {
        return reason;
    }
}
