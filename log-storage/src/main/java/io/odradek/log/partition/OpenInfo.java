package io.odradek.log.partition;

/**
 * What is known about a log before it is opened.
 *
 * @param cleanShutdown whether the process that used it last closed it ({@link
 *     CleanShutdownMarker})
 * @param recoveryPoint the last {@link PartitionLog#recoveryPoint} that was saved for it; 0 when
 *     unknown, which is always safe
 * @param logStartOffset the last {@link PartitionLog#logStartOffset} that was saved; 0 when
 *     unknown. A log without files starts here
 * @param cleanedTo the last {@link PartitionLog#cleanedTo} that was saved; 0 when unknown
 * @param durableOffset the records below it were committed and fsynced here; 0 when unknown
 * @param expected whether the log should exist already, so that creating it means that it was lost
 * @param deferFsync whether records that a killed process left in the page cache may stay there until the next flush,
 *     because the caller does not need them to be durable; {@link PartitionLog#flushedOffset} is then below them
 */
public record OpenInfo(
        boolean cleanShutdown,
        long recoveryPoint,
        long logStartOffset,
        long cleanedTo,
        long durableOffset,
        boolean expected,
        boolean deferFsync) {

    /** For a log that does not exist yet, or of which nothing is known. */
    public static final OpenInfo UNKNOWN = new OpenInfo(false, 0, 0, 0);

    public OpenInfo(boolean cleanShutdown, long recoveryPoint, long logStartOffset) {
        this(cleanShutdown, recoveryPoint, logStartOffset, 0);
    }

    public OpenInfo(boolean cleanShutdown, long recoveryPoint, long logStartOffset, long cleanedTo) {
        this(cleanShutdown, recoveryPoint, logStartOffset, cleanedTo, 0, false);
    }

    public OpenInfo(
            boolean cleanShutdown,
            long recoveryPoint,
            long logStartOffset,
            long cleanedTo,
            long durableOffset,
            boolean expected) {
        this(cleanShutdown, recoveryPoint, logStartOffset, cleanedTo, durableOffset, expected, false);
    }

    public OpenInfo withDeferredFsync() {
        return new OpenInfo(cleanShutdown, recoveryPoint, logStartOffset, cleanedTo, durableOffset, expected, true);
    }

    public OpenInfo startingAt(long offset) {
        return new OpenInfo(cleanShutdown, recoveryPoint, offset, cleanedTo, durableOffset, expected, deferFsync);
    }

    /** For a log that should exist and does not. */
    public static OpenInfo lost(long durableOffset) {
        return new OpenInfo(false, 0, 0, 0, durableOffset, true);
    }
}
