package io.odradek.controller.image;

import io.odradek.wire.control.metadata.ConfigRecord;
import java.util.Arrays;
import java.util.Optional;

/**
 * The resource that a dynamic config belongs to, with Kafka's type codes. A broker resource is named by its id, or
 * empty for the cluster-wide default.
 */
public record ConfigResource(Type type, String name) {
    public enum Type {
        TOPIC(2),
        BROKER(4),
        CLIENT_METRICS(16),
        GROUP(32);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        /** The type with Kafka's {@code code}; empty for types that this version has no configs for. */
        public static Optional<Type> ofCode(int code) {
            return Arrays.stream(values()).filter(type -> type.code == code).findFirst();
        }
    }

    /** The record's resource; empty for types that this version has no configs for. */
    public static Optional<ConfigResource> of(ConfigRecord record) {
        return Type.ofCode(record.getResourceType()).map(type -> new ConfigResource(type, record.getResourceName()));
    }

    /** Starts a config record for this resource. */
    public ConfigRecord.Builder toProto() {
        return ConfigRecord.newBuilder().setResourceType(type.code).setResourceName(name);
    }

    public static ConfigResource topic(String name) {
        return new ConfigResource(Type.TOPIC, name);
    }

    public static ConfigResource broker(int id) {
        return new ConfigResource(Type.BROKER, Integer.toString(id));
    }

    public static ConfigResource group(String id) {
        return new ConfigResource(Type.GROUP, id);
    }

    /** The cluster-wide default for brokers without a value of their own. */
    public static ConfigResource brokerDefault() {
        return new ConfigResource(Type.BROKER, "");
    }
}
