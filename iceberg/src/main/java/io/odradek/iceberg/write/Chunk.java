package io.odradek.iceberg.write;

import io.odradek.iceberg.commit.Position;
import io.odradek.iceberg.row.SourceRecord;
import java.util.List;
import java.util.Map;

/**
 * Consecutive records, in the order of their offsets within each partition.
 *
 * @param ends the position after them, for each partition that has moved
 */
public record Chunk(List<SourceRecord> records, Map<Integer, Position> ends) {}
