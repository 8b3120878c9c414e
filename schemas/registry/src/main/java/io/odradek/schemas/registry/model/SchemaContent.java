package io.odradek.schemas.registry.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an id stands for. Equal contents have the same id in all subjects of a context.
 *
 * @param schemaType the name of a {@code SchemaType}; an imported log may have others
 */
public record SchemaContent(
        String schemaType,
        String text,
        List<SchemaReference> references,
        @Nullable Metadata metadata,
        @Nullable RuleSet ruleSet) {
    /** The type of a request or a record that names none. */
    public static final String DEFAULT_TYPE = "AVRO";

    public SchemaContent {
        references = List.copyOf(references);
    }

    /** A schema without references, metadata and rules. */
    public static SchemaContent of(String schemaType, String text) {
        return new SchemaContent(schemaType, text, List.of(), null, null);
    }

    public SchemaContent withText(String text) {
        return new SchemaContent(schemaType, text, references, metadata, ruleSet);
    }

    public SchemaContent withReferences(List<SchemaReference> references) {
        return new SchemaContent(schemaType, text, references, metadata, ruleSet);
    }

    public SchemaContent withMetadata(@Nullable Metadata metadata) {
        return new SchemaContent(schemaType, text, references, metadata, ruleSet);
    }

    public SchemaContent withRuleSet(@Nullable RuleSet ruleSet) {
        return new SchemaContent(schemaType, text, references, metadata, ruleSet);
    }

    /** Whether the text is a base64 Protobuf descriptor rather than the text of a {@code .proto} file. */
    public boolean isDescriptor() {
        return schemaType.equals("PROTOBUF") && !text.isBlank() && !text.contains(";") && !text.contains("{");
    }

    /** The value of a metadata property, or null. */
    public @Nullable String property(String name) {
        return metadata == null ? null : metadata.properties().get(name);
    }
}
