package io.odradek.log.journal;

import io.odradek.log.io.DiskFile;
import java.nio.file.Path;

/**
 * Bytes that were appended to a segment, and that no disk has yet.
 *
 * @param ticket of the log, from {@link Journal#ticket}
 * @param segment by which name the file is synced later
 * @param file the same, open until the piece is written
 */
public record Piece(long ticket, Path segment, DiskFile file, long baseOffset, int position, int length) {}
