package io.odradek.log.partition;

/**
 * The result of an epoch lookup (KIP-279): the largest leader epoch at or below the requested one, and its exclusive
 * end offset. {@link #UNKNOWN} if the log has no such information.
 */
public record EpochEnd(int epoch, long endOffset) {

    public static final EpochEnd UNKNOWN = new EpochEnd(-1, -1);
}
