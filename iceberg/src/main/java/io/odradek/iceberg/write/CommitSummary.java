package io.odradek.iceberg.write;

import io.odradek.iceberg.commit.Position;
import java.util.Map;

/**
 * What a commit has added.
 *
 * @param positions those that have moved
 * @param records including the invalid ones
 * @param firstError the place and the fault of the first invalid record
 */
public record CommitSummary(Map<Integer, Position> positions, long records, long invalidRecords, String firstError) {}
