package io.odradek.common.schemas.client;

import org.jspecify.annotations.Nullable;

/**
 * A registered schema.
 *
 * @param subject for a lookup by id in a registry that does not report it, the subject of the request
 * @param version 0 if the registry does not report it
 * @param id -1 for a lookup by GUID
 * @param guid null if the registry has no GUIDs
 * @param metadata as JSON
 * @param ruleSet as JSON
 */
public record SchemaVersion(
        String subject,
        int version,
        int id,
        @Nullable String guid,
        SchemaSource source,
        @Nullable String metadata,
        @Nullable String ruleSet) {}
