package io.odradek.http.console.messages;

import io.odradek.common.schemas.client.PayloadEncoder;
import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaPart;
import io.odradek.common.schemas.client.SchemaVersion;
import io.odradek.http.console.client.RegistryConnector;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.http.console.http.RequestParams;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a key or value that the produce form gives as JSON. For the value, the parameters are {@code valueAs=schema},
 * {@code valueSubject}, {@code valueVersion} and, for Protobuf, {@code valueType}; each of the last three has a default.
 */
final class SchemaInput {
    private SchemaInput() {}

    static boolean isChosen(SchemaPart part, RequestParams params) {
        return params.text(part.label() + "As").equalsIgnoreCase("schema");
    }

    /** An empty key is null, as in the other formats. */
    static byte @Nullable [] encode(
            RegistryConnector registry, UserContext context, SchemaPart part, RequestParams params) {
        String name = part.label();
        if (part == SchemaPart.KEY && !params.has(name)) {
            return null;
        }
        String subject =
                params.has(name + "Subject") ? params.name(name + "Subject") : part.subject(params.name("topic"));
        int version = params.has(name + "Version")
                ? (int) params.number(name + "Version", 1, Integer.MAX_VALUE)
                : SchemaClient.LATEST;
        SchemaVersion schema;
        PayloadEncoder encoder;
        try {
            SchemaClient client = context.schemas(registry);
            schema = client.version(subject, version);
            encoder = client.encoder(schema, params.has(name + "Type") ? params.text(name + "Type") : null);
        } catch (SchemaClientException e) {
            throw registry.error(e.within("the " + name + "'s schema cannot be used"));
        }
        try {
            return encoder.prefixed(params.exact(name));
        } catch (SchemaClientException e) {
            throw ConsoleErrors.invalid("The %s does not match version %d of %.200s: %s."
                    .formatted(name, schema.version(), subject, e.getMessage()));
        }
    }
}
