package io.odradek.tools.console;

/** The help texts that the console commands for Avro, Protobuf and JSON Schema share. */
final class SchemaCommandHelp {
    private static final String REGISTRY = "%nThe registry: schema.registry.url (http://localhost:8081),"
            + " basic.auth.user.info (USER:PASSWORD), bearer.auth.token, schema.registry.ssl.*.";

    static final String CONSUMER =
            "%nMore formatter properties: print.schema.ids, schema.id.separator (\\t)." + REGISTRY;

    static final String PRODUCER = "%nMore reader properties: value.schema, value.schema.file, value.schema.id,"
            + " value.refs, value.schema.full.name, value.subject.name.strategy, value.schema.id.serializer, and the"
            + " same for key; key.serializer (for keys without a schema), auto.register.schemas (true),"
            + " use.latest.version, normalize.schemas (false)." + REGISTRY;

    private SchemaCommandHelp() {}
}
