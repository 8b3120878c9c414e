package io.odradek.wire.generator;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A field of a message structure across all its versions. The sets contain only versions that the message has.
 *
 * @param present the versions that carry it, tagged or not
 * @param tagged the versions that carry it as a tagged field
 * @param flexible the versions that write its lengths compactly
 * @param defaultText the default as the specification writes it; null means null, and "" the type's default
 */
record FieldSpec(
        String name,
        FieldType type,
        VersionSet present,
        VersionSet nullable,
        VersionSet tagged,
        VersionSet flexible,
        int tag,
        @Nullable String defaultText,
        boolean ignorable) {

    /** Names that the generated methods use for their own variables. */
    private static final Set<String> RESERVED =
            Set.of("in", "out", "version", "flexible", "tag", "end", "size", "n", "list", "item");

    /** The record component. */
    String camel() {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** A local variable for it while reading. */
    String local() {
        return RESERVED.contains(camel()) ? camel() + "Field" : camel();
    }

    /** How the generated methods refer to the component. */
    String self() {
        return RESERVED.contains(camel()) ? "this." + camel() : camel();
    }

    VersionSet mandatory() {
        return present.minus(tagged);
    }

    /** Whether it is one of Odradek's own tagged fields ({@link TaggedFieldOverlay}). */
    boolean isOverlay() {
        return tag >= 10_000;
    }

    boolean everNullable() {
        return !nullable.isEmpty() || defaultText == null;
    }

    /** Extends this field with the versions that an older specification describes. */
    FieldSpec with(FieldSpec older) {
        if (!type.equals(older.type)) {
            throw new IllegalStateException(name + " was " + older.type + " and is " + type);
        }
        return new FieldSpec(
                name,
                type,
                present.or(older.present),
                nullable.or(older.nullable),
                tagged.or(older.tagged),
                flexible.or(older.flexible),
                tag,
                defaultText,
                ignorable);
    }
}
