package io.odradek.log.clean;

import io.odradek.log.io.SharedFile;
import java.nio.file.Path;

/**
 * A sealed segment that compaction reads.
 *
 * @param file already retained once; the recipient must release it
 * @param baseOffset no batch may begin below it
 * @param endOffset no batch may extend beyond it
 */
public record SourceFile(Path path, SharedFile file, int bytes, long baseOffset, long endOffset) {
    /** For a segment whose offsets are not known. */
    public SourceFile(Path path, SharedFile file, int bytes) {
        this(path, file, bytes, 0, Long.MAX_VALUE);
    }
}
