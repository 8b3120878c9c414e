package io.odradek.common.schemas.client;

/**
 * Encodes JSON with one schema. Thread-safe. JSON that does not match causes a {@link SchemaClientException} that names
 * the field.
 */
public interface PayloadEncoder {
    /** The payload behind a prefix with the schema's id. */
    byte[] prefixed(String json);

    /** The payload alone, for a record that has the {@link #guidHeader}. */
    byte[] bare(String json);

    /** The value of the schema id header. */
    byte[] guidHeader();
}
