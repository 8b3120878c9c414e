package io.odradek.common.schemas.client;

import java.util.BitSet;

/**
 * A key or value as one line of JSON.
 *
 * @param unions the positions in the JSON of the objects that only wrap the value of an Avro union
 * @param id the number or GUID by which the record names its schema
 */
public record DecodedPayload(String json, BitSet unions, String id, SchemaVersion schema) {}
