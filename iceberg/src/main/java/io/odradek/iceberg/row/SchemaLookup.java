package io.odradek.iceberg.row;

import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.framing.SchemaId;

/** The schema registry. Its methods block, and throw {@link io.odradek.common.schemas.client.SchemaClientException}. */
public interface SchemaLookup {
    /** @param subject selects the context of a numeric id */
    ParsedSchema byId(SchemaId id, String subject);

    ParsedSchema latest(String subject);
}
