package io.odradek.wire.generator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Merges the current and the legacy specification of a message. The current one defines every version that it supports;
 * the legacy one defines the older versions that were dropped. Names come from the current one.
 */
final class SpecMerger {
    private SpecMerger() {}

    /** Parses a specification that has no legacy counterpart. */
    static MessageSpec single(JsonNode json) {
        return reach(SpecParser.parse(json, SpecParser.validVersions(json)));
    }

    /** Null if neither specification supports any version. */
    static @Nullable MessageSpec merge(@Nullable JsonNode current, @Nullable JsonNode legacy) {
        VersionSet now = current == null ? VersionSet.NONE : SpecParser.validVersions(current);
        VersionSet before = legacy == null ? VersionSet.NONE : SpecParser.validVersions(legacy);
        VersionSet dropped = before.below(now);
        if (current == null || now.isEmpty()) {
            return legacy == null || dropped.isEmpty()
                    ? null
                    : reach(withoutListeners(SpecParser.parse(legacy, dropped)));
        }
        MessageSpec newer = SpecParser.parse(current, now);
        if (legacy == null || dropped.isEmpty()) {
            return reach(newer);
        }
        return reach(merge(newer, SpecParser.parse(legacy, dropped)));
    }

    /** An API that the current Kafka has removed is offered on no listener. */
    private static MessageSpec withoutListeners(MessageSpec spec) {
        return new MessageSpec(
                spec.name(),
                spec.kind(),
                spec.apiKey(),
                spec.versions(),
                spec.flexible(),
                spec.latestUnstable(),
                Set.of(),
                spec.structs());
    }

    private static MessageSpec merge(MessageSpec newer, MessageSpec older) {
        Map<String, StructSpec> structs = new LinkedHashMap<>(newer.structs());
        merge(structs, newer.root(), older, older.root());
        return with(
                newer, newer.versions().or(older.versions()), newer.flexible().or(older.flexible()), structs);
    }

    private static void merge(Map<String, StructSpec> structs, StructSpec newer, MessageSpec old, StructSpec older) {
        List<FieldSpec> fields = new ArrayList<>(newer.fields());
        int at = 0;
        for (FieldSpec past : older.fields()) {
            int found = indexOf(fields, past.name());
            if (found < 0) {
                if (past.present().isEmpty()) {
                    continue;
                }
                fields.add(at++, past);
                carryOver(structs, old, past.type());
                continue;
            }
            if (found < at) {
                throw new IllegalStateException(newer.name() + "." + past.name()
                        + " has moved between the specifications, which would corrupt a version");
            }
            at = found + 1;
            FieldSpec present = fields.get(found);
            if (present.type() instanceof FieldType.Scalar) {
                fields.set(found, present.with(past));
                continue;
            }
            // A structure keeps its current name.
            String newName = structOf(present.type());
            String oldName = structOf(past.type());
            FieldType renamed = newName == null ? past.type() : present.type();
            fields.set(found, present.with(retype(past, renamed)));
            if (newName != null && oldName != null) {
                StructSpec target = structs.get(newName);
                if (target == null) {
                    throw new IllegalStateException("no structure " + newName);
                }
                merge(structs, target, old, old.struct(oldName));
            }
        }
        structs.put(newer.name(), new StructSpec(newer.name(), fields, newer.reachable()));
    }

    /** Copies a structure that only the legacy specification has. */
    private static void carryOver(Map<String, StructSpec> structs, MessageSpec old, FieldType type) {
        String name = structOf(type);
        if (name == null || structs.containsKey(name)) {
            return;
        }
        StructSpec struct = old.struct(name);
        structs.put(name, struct);
        struct.fields().forEach(f -> carryOver(structs, old, f.type()));
    }

    private static int indexOf(List<FieldSpec> fields, String name) {
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    private static FieldSpec retype(FieldSpec f, FieldType type) {
        return new FieldSpec(
                f.name(),
                type,
                f.present(),
                f.nullable(),
                f.tagged(),
                f.flexible(),
                f.tag(),
                f.defaultText(),
                f.ignorable());
    }

    private static @Nullable String structOf(FieldType type) {
        return switch (type) {
            case FieldType.Ref ref -> ref.struct();
            case FieldType.Array array -> structOf(array.element());
            case FieldType.Scalar scalar -> null;
        };
    }

    /** Computes the versions in which each structure can occur, and drops those that never do. */
    private static MessageSpec reach(MessageSpec spec) {
        Map<String, VersionSet> reachable = new LinkedHashMap<>();
        reach(spec, spec.root(), spec.versions(), reachable, 0);
        Map<String, StructSpec> structs = new LinkedHashMap<>();
        for (StructSpec struct : spec.structs().values()) {
            VersionSet versions = reachable.getOrDefault(struct.name(), VersionSet.NONE);
            if (versions.isEmpty()) {
                continue;
            }
            List<FieldSpec> fields = struct.fields().stream()
                    .filter(f -> !f.present().and(versions).isEmpty())
                    .toList();
            structs.put(struct.name(), new StructSpec(struct.name(), fields, versions));
        }
        return with(spec, spec.versions(), spec.flexible(), structs);
    }

    private static void reach(
            MessageSpec spec, StructSpec struct, VersionSet versions, Map<String, VersionSet> reachable, int depth) {
        if (depth > 10) {
            throw new IllegalStateException(spec.name() + " contains itself");
        }
        reachable.merge(struct.name(), versions, VersionSet::or);
        for (FieldSpec field : struct.fields()) {
            String inner = structOf(field.type());
            VersionSet present = field.present().and(versions);
            if (inner != null && !present.isEmpty()) {
                reach(spec, spec.struct(inner), present, reachable, depth + 1);
            }
        }
    }

    static MessageSpec with(
            MessageSpec spec, VersionSet versions, VersionSet flexible, Map<String, StructSpec> structs) {
        return new MessageSpec(
                spec.name(),
                spec.kind(),
                spec.apiKey(),
                versions,
                flexible,
                spec.latestUnstable(),
                spec.listeners(),
                structs);
    }
}
