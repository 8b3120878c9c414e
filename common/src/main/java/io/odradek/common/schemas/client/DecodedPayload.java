package io.odradek.common.schemas.client;

/**
 * A key or value as one line of JSON.
 *
 * @param id the number or GUID by which the record names its schema
 */
public record DecodedPayload(String json, String id, SchemaVersion schema) {}
