package io.odradek.iceberg.catalog;

import java.util.Map;
import org.apache.iceberg.Table;

/** The properties by which a table names the one cluster and topic that write it. */
public final class TableOwner {
    private static final String WRITER = "odradek.writer";
    private static final String CLUSTER = "odradek.cluster";
    private static final String TOPIC = "odradek.topic";

    private TableOwner() {}

    public static Map<String, String> properties(TableSpec spec) {
        return Map.of(WRITER, spec.described().writerId().toString(), CLUSTER, spec.clusterId(), TOPIC, spec.topic());
    }

    public static boolean owns(TableSpec spec, Table table) {
        return spec.described().writerId().toString().equals(table.properties().get(WRITER));
    }

    /** Why the table is not this topic's, and what to do. */
    public static String conflict(TableSpec spec, Table table) {
        Map<String, String> properties = table.properties();
        String writer = properties.containsKey(WRITER)
                ? "has another writer, topic %s of cluster %s".formatted(properties.get(TOPIC), properties.get(CLUSTER))
                : "was not created by a worker";
        return "Table %s %s. If that writer is gone for good, and topic %s continues its records, run kafka-iceberg.sh --take-over. Otherwise set iceberg.table to another name."
                .formatted(table.name(), writer, spec.topic());
    }
}
