package io.odradek.wire.generator;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A whole message.
 *
 * @param apiKey of a coordinator's record: the number of its type; -1 if it has none
 * @param structs every structure in it by name, the message itself first and under its own name
 */
record MessageSpec(
        String name,
        Kind kind,
        int apiKey,
        VersionSet versions,
        VersionSet flexible,
        boolean latestUnstable,
        Set<String> listeners,
        Map<String, StructSpec> structs) {
    enum Kind {
        REQUEST,
        RESPONSE,
        HEADER,
        DATA,
        METADATA,
        COORDINATOR_KEY,
        COORDINATOR_VALUE;

        /** The part of {@code io.odradek.wire} that the message's record lives in. */
        String area() {
            return switch (this) {
                case REQUEST, RESPONSE, HEADER, DATA -> "message";
                case METADATA -> "kraft";
                case COORDINATOR_KEY, COORDINATOR_VALUE -> "coordinator";
            };
        }
    }

    StructSpec root() {
        return struct(name);
    }

    StructSpec struct(String struct) {
        StructSpec found = structs.get(struct);
        if (found == null) {
            throw new IllegalStateException(name + " has no structure " + struct);
        }
        return found;
    }

    List<StructSpec> inner() {
        return structs.values().stream().filter(s -> !s.name().equals(name)).toList();
    }

    /** The name of the API, without Request or Response. */
    String apiName() {
        return name.substring(0, name.length() - (kind == Kind.REQUEST ? "Request" : "Response").length());
    }
}
