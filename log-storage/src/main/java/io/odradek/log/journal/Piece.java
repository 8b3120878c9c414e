package io.odradek.log.journal;

import io.odradek.log.io.DiskFile;
import java.nio.file.Path;

/**
 * A range of bytes that was appended to a segment and is not durable yet.
 *
 * @param ticket the log's ticket, from {@link Journal#ticket}
 * @param segment the path by which the segment is fsynced later
 * @param file the segment file, which must stay open until the range is written
 */
public record Piece(long ticket, Path segment, DiskFile file, long baseOffset, int position, int length) {}
