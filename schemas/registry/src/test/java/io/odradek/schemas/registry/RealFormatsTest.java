package io.odradek.schemas.registry;

import static io.odradek.schemas.registry.RegistryFixture.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.schemas.format.SchemaLimits;
import io.odradek.schemas.format.builtin.SchemaFormats;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.Metadata;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rules that depend on how Avro, Protobuf and JSON Schema are printed and compared. */
class RealFormatsTest {
    private static final String PROTO = """
            syntax = "proto3";
            package shop;
            import "google/protobuf/struct.proto";
            // An order.
            message Order { map<string, Line> lines = 1; google.protobuf.Struct extra = 2; }
            message Line { int32 count = 1; }
            """;

    private final SchemaRegistry registry = SchemaRegistry.start(
            new InMemorySchemaLog(), type -> SchemaFormats.of(type, SchemaLimits.DEFAULT), RegistrySettings.DEFAULT);

    @AfterEach
    void close() {
        registry.close();
    }

    @Test
    void onlyTopLevelFieldsConflictWithReservedNames() {
        registry.updateConfig(null, ModelJson.readConfigUpdate(RegistryFixture.json("{'validateFields':true}")));
        Map.of(
                        "AVRO",
                        """
                        {"type":"record","name":"A","fields":[{"name":"top","type":
                          {"type":"record","name":"B","fields":[{"name":"inner","type":"int"}]}}]}""",
                        "JSON",
                        "{\"properties\":{\"top\":{\"properties\":{\"inner\":{}}}}}",
                        "PROTOBUF",
                        "syntax = \"proto3\"; message A { message B { int32 inner = 1; } B top = 1; }")
                .forEach((type, text) -> {
                    RegistryFixture.assertRefused(
                            40901, () -> registry.register(type, reserving(type, text, "top"), false));
                    registry.register(type, reserving(type, text, "inner"), false);
                });
        registry.register("primitive", reserving("AVRO", "\"int\"", "top"), false);
    }

    private static SchemaRequest reserving(String type, String text, String field) {
        return SchemaRequest.of(
                SchemaContent.of(type, text).withMetadata(Metadata.ofProperties(Map.of("confluent:reserved", field))));
    }

    private static SchemaRequest request(String type, String text) {
        return SchemaRequest.of(SchemaContent.of(type, text.replace('\'', '"')));
    }

    @Test
    void avroIsStoredAsJavaPrintsIt() {
        RegisteredSchema stored = registry.register("s", request("AVRO", "{'type': 'string'}"), false);
        assertEquals("\"string\"", stored.content().text());
        assertEquals(stored, registry.lookUp("s", request("AVRO", "'string'"), false, false));
        assertRefused(40901, () -> registry.register("s", request("AVRO", "'int'"), false));
    }

    @Test
    void anAvroSchemaWithItsReferencesInlinedFindsTheVersionThatHasThem() {
        String line = "{'type':'record','name':'Line','namespace':'shop','fields':[{'name':'n','type':'int'}]}";
        String order = "{'type':'record','name':'Order','namespace':'shop','fields':[{'name':'line','type':%s}]}";
        registry.register("line", request("AVRO", line), false);
        SchemaContent referring = request("AVRO", order.replace("%s", "'shop.Line'"))
                .content()
                .withReferences(List.of(new SchemaReference("shop.Line", "line", 1)));
        RegisteredSchema stored = registry.register("s", SchemaRequest.of(referring), false);
        assertEquals(stored, registry.lookUp("s", request("AVRO", order.replace("%s", line)), false, false));
    }

    @Test
    void aProtobufTextAndItsDescriptorFindEachOther() {
        RegisteredSchema stored = registry.register("s", request("PROTOBUF", PROTO), false);
        SchemaRequest descriptor = request("PROTOBUF", registry.text(stored, "serialized"));
        assertNotEquals(stored.content(), descriptor.content());
        assertEquals(stored, registry.lookUp("s", descriptor, false, false));
        assertEquals(stored.id(), registry.register("t", descriptor, false).id());
    }

    @Test
    void anImportedProtobufTextIsKeptAndFoundByItsDescriptor() {
        registry.setMode(null, Mode.IMPORT, false);
        RegisteredSchema stored = registry.register(
                "s", new SchemaRequest(request("PROTOBUF", PROTO).content(), 7, 1), false);
        assertEquals(PROTO, stored.content().text());
        SchemaRequest descriptor = request("PROTOBUF", registry.text(stored, "serialized"));
        assertEquals(stored, registry.lookUp("s", descriptor, false, false));
        assertTrue(registry.register("t", new SchemaRequest(descriptor.content(), 8, 1), false)
                .content()
                .text()
                .contains("message Order"));
    }

    @Test
    void jsonSchemaFollowsTheCompatibilityPolicy() {
        registry.register("s", request("JSON", "{'type':'object','properties':{'a':{'type':'string'}}}"), false);
        SchemaRequest added =
                request("JSON", "{'type':'object','properties':{'a':{'type':'string'},'b':{'type':'string'}}}");
        assertRefused(40901, () -> registry.register("s", added, false));
        registry.updateConfig(
                "s", ModelJson.readConfigUpdate(RegistryFixture.json("{'compatibilityPolicy':'LENIENT'}")));
        assertEquals(2, registry.register("s", added, false).version());
    }
}
