package io.odradek.log.partition;

/**
 * The extent and age of one segment.
 *
 * @param endOffset exclusive
 * @param newestMs its largest timestamp. If it has none, or one in the future, the time when its file was last written,
 *     or else the current time
 */
public record SegmentSummary(long baseOffset, long endOffset, long sizeInBytes, long newestMs) {}
