package io.odradek.log.clean;

import io.odradek.log.io.SharedFile;
import java.nio.file.Path;

/**
 * A sealed segment that compaction reads.
 *
 * @param file already retained once; the recipient must release it
 */
public record SourceFile(Path path, SharedFile file, int bytes) {}
