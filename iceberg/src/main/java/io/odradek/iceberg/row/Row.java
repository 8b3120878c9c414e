package io.odradek.iceberg.row;

import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.data.Record;

/** A row, with the version of its table's schema and partitioning that it was made for. */
public record Row(Record values, Schema schema, PartitionSpec spec) {}
