package io.odradek.log.batch;

/** Thrown if record data cannot be parsed, exceeds the decompression limit, or needs a codec that is unavailable. */
public final class MalformedRecordException extends RuntimeException {

    private final RejectReason reason;

    public MalformedRecordException(String message) {
        this(RejectReason.CORRUPT, message);
    }

    MalformedRecordException(String message, Throwable cause) {
        super(message, cause);
        this.reason = RejectReason.CORRUPT;
    }

    /** For data that can be parsed but is not allowed. */
    MalformedRecordException(RejectReason reason, String message) {
        super(message);
        this.reason = reason;
    }

    private MalformedRecordException(Compression codec, Error cause) {
        super(
                codec.configName()
                        + " compression is unavailable because its native library failed to load ("
                        + cause
                        + "); set -Djava.io.tmpdir to a directory that is not mounted noexec, and restart",
                cause);
        this.reason = RejectReason.UNUSABLE_CODEC;
    }

    /** Reports an unavailable codec. The data itself may be valid. */
    static MalformedRecordException unusable(Compression codec, Error cause) {
        if (cause instanceof VirtualMachineError fatal) {
            throw fatal;
        }
        return new MalformedRecordException(codec, cause);
    }

    static MalformedRecordException tooLarge(int bytesMax) {
        return new MalformedRecordException(
                RejectReason.TOO_LARGE, "records decompress to more than " + bytesMax + " bytes");
    }

    /** Returns whether the codec is unavailable in this process, in which case the data may be valid. */
    public boolean isForWantOfCodec() {
        return reason == RejectReason.UNUSABLE_CODEC;
    }

    /** Returns the reason to report to the producer. */
    public RejectReason reason() {
        return reason;
    }
}
