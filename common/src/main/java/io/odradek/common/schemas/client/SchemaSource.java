package io.odradek.common.schemas.client;

import java.util.List;

/**
 * A schema's text with its direct references.
 *
 * @param type AVRO, PROTOBUF or JSON; another registry may have more
 */
public record SchemaSource(String type, String text, List<SchemaLink> references) {}
