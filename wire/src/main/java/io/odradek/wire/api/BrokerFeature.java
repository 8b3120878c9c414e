package io.odradek.wire.api;

import java.util.List;
import java.util.stream.Stream;

/** What a broker can do that an earlier release cannot. Its registration lists the names, which therefore never change. */
public enum BrokerFeature {
    SECURITY_LEVEL,
    /** Without it, a broker deletes the replicas, offsets and markers of a deleted topic immediately. */
    DELETED_TOPICS,
    SCHEMA_VALIDATION,
    /** An API rather than a tagged field of Produce, which an earlier release would skip and so append unconditionally. */
    APPEND_SCHEMAS,

    /** Without it, a broker would accept writes to a mirror topic. */
    MIRRORING,

    /** It has the data format of {@code storage.version} 1. */
    STORAGE_LEVEL_1,

    /** It serves ProbeBroker, and probes other brokers when the controller asks. */
    WITNESS,

    /** Without it, a leader ignores {@code min.insync.racks}. */
    RACK_RULES,
    /** Without it, a broker would accept writes to a topic that another cluster owns. */
    TOPIC_OWNERS,
    /** It serves DescribeTables and AlterTable, and knows the {@code iceberg.*} configs. */
    ICEBERG_TABLES;

    /** Those of this release. */
    public static final List<String> NAMES = Stream.of(values()).map(Enum::name).toList();
}
