package io.odradek.wire.generator;

import java.util.Comparator;
import java.util.List;

/**
 * A structure of a protocol message, with its fields in wire order.
 *
 * @param reachable the versions in which a message can contain it
 */
record StructSpec(String name, List<FieldSpec> fields, VersionSet reachable) {
    List<FieldSpec> taggedFields() {
        return fields.stream()
                .filter(f -> !f.tagged().and(reachable).isEmpty())
                .sorted(Comparator.comparingInt(FieldSpec::tag))
                .toList();
    }

    /** Untagged in at least one version. */
    List<FieldSpec> mandatoryFields() {
        return fields.stream()
                .filter(f -> !f.mandatory().and(reachable).isEmpty())
                .toList();
    }
}
