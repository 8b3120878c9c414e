package io.odradek.wire.generator;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The specification of one protocol message or record.
 *
 * @param apiKey for a coordinator record, its type id; -1 if it has none
 * @param structs all its structures by name, starting with the message itself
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

        /** The subpackage of {@code io.odradek.wire} for the generated record. */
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
