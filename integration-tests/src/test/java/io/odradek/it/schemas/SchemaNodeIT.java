package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import org.junit.jupiter.api.Test;

@SideBySide
final class SchemaNodeIT {
    @Test
    void registers() {
        try (var cluster = SchemaCluster.start(
                ClusterSpec.combined("schema-node", 1).with("offsets.topic.replication.factor", "1"))) {
            assertEquals(1, cluster.registry(1).register("a", "AVRO", "\"string\""));
            assertEquals(2, cluster.registry(1).register("b", "JSON", "{\"type\":\"string\"}"));
            assertEquals(
                    3,
                    cluster.registry(1)
                            .register(
                                    "c",
                                    "PROTOBUF",
                                    "syntax = \"proto3\"; import \"google/type/date.proto\"; message A { google.type.Date d = 1; }"));
        }
    }
}
