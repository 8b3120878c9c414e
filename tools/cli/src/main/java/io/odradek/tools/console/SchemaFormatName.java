package io.odradek.tools.console;

import java.util.Optional;
import java.util.stream.Stream;

/** A schema format, with the class names of Confluent's formatter and line reader for it. */
enum SchemaFormatName {
    AVRO("io.confluent.kafka.formatter.AvroMessage"),
    PROTOBUF("io.confluent.kafka.formatter.protobuf.ProtobufMessage"),
    JSON("io.confluent.kafka.formatter.json.JsonSchemaMessage");

    private final String classPrefix;

    SchemaFormatName(String classPrefix) {
        this.classPrefix = classPrefix;
    }

    /** The simple name, which selects the built-in formatter even if Confluent's is on the class path. */
    String formatter() {
        return simplePrefix() + "Formatter";
    }

    String reader() {
        return simplePrefix() + "Reader";
    }

    static Optional<SchemaFormatName> ofFormatter(String className) {
        return find(className, "Formatter");
    }

    static Optional<SchemaFormatName> ofReader(String className) {
        return find(className, "Reader");
    }

    private static Optional<SchemaFormatName> find(String className, String suffix) {
        return Stream.of(values())
                .filter(format -> className.equals(format.classPrefix + suffix)
                        || className.equals(format.simplePrefix() + suffix))
                .findFirst();
    }

    private String simplePrefix() {
        return classPrefix.substring(classPrefix.lastIndexOf('.') + 1);
    }
}
