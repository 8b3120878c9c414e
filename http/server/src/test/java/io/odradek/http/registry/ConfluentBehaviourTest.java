package io.odradek.http.registry;

import static io.odradek.http.registry.TestRegistry.INT;
import static io.odradek.http.registry.TestRegistry.STRING;
import static io.odradek.http.registry.TestRegistry.avroRecord;
import static io.odradek.http.registry.TestRegistry.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.common.http.Operation;
import io.odradek.http.server.TestResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What Confluent's serializers, converters and migrating users rely on, beyond the recorded answers. */
final class ConfluentBehaviourTest {
    private static final String PROTOBUF = "'schemaType':'PROTOBUF'";
    private static final String NESTED = "message N { int32 x = 1; }";
    private static final String ENTRY =
            "message TagsEntry { option map_entry = true; string key = 1; string value = 2; }";

    @AutoClose
    private final TestRegistry api = new TestRegistry();

    private static String file(String... members) {
        return "syntax = \"proto3\"; message M { " + String.join(" ", members) + " }";
    }

    private JsonNode lookUp(String path, String schema, String... fields) {
        return api.post("/subjects/" + path, body(schema, fields)).json();
    }

    private void importSchema(String subject, int id, String schema, String... fields) {
        api.put("/mode/" + subject + "?force=true", "{'mode':'IMPORT'}").assertOk();
        api.register(subject, schema, String.join(",", fields), "'id':" + id);
        api.delete("/mode/" + subject).assertOk();
    }

    @Test
    void theJavaSerializerFindsWhatItRegisteredWithItsMapEntrySpelledOut() {
        int id = api.register("s", file("repeated TagsEntry tags = 1; N n = 2;", NESTED, ENTRY), PROTOBUF);

        assertEquals(
                id,
                lookUp("s", file("map<string,string> tags = 1; N n = 2;", NESTED), PROTOBUF)
                        .path("id")
                        .asInt());
    }

    @Test
    void aMigratedFileIsFoundInAnyOrderAndItsOwnSpellingIsPreferred() {
        String spelledOut = file("repeated TagsEntry tags = 1; N n = 2;", ENTRY, NESTED);
        importSchema("s", 7, file("map<string,string> tags = 1; N n = 2;", NESTED), PROTOBUF);
        assertEquals(7, api.register("s", file(NESTED, "map<string,string> tags = 1; N n = 2;"), PROTOBUF));

        importSchema("t", 8, spelledOut, PROTOBUF);
        importSchema("t", 7, file("map<string,string> tags = 1; N n = 2;", NESTED), PROTOBUF);
        assertEquals(
                8, lookUp("t", spelledOut + " // again", PROTOBUF).path("id").asInt());
    }

    @Test
    void aPlainSubjectIsSearchedInTheContextsThatTheCallerMayRead() {
        api.register(":.east:part", avroRecord("P"));
        String references = "'references':[{'name':'P','subject':'part','version':1}]";
        api.register(":.east:s", avroRecord("R", "p:P"), references);

        assertEquals(
                ":.east:s",
                lookUp("s", avroRecord("R", "p:P"), references).path("subject").asText());
        assertEquals(
                ":.east:s",
                api.get("/subjects/s/versions/latest").json().path("subject").asText());
        api.get("/subjects/part/versions/1/referencedby").assertJson("[2]");
        api.get("/contexts/.west/subjects/s/versions/1").assertError(40401);
        api.security.acls = permission -> !permission.name().equals(":.east:part");
        api.post("/subjects/s", body(avroRecord("R", "p:P"), references)).assertError(40401);
        api.security.acls = permission -> !permission.name().startsWith(":.east:");
        api.get("/subjects/s/versions/1").assertError(40401);
        api.post("/subjects/s", body(avroRecord("R", "p:P"), references)).assertError(40401);
    }

    @Test
    void theInlinedFormOfANormalizedSchemaIsFound() {
        String part = "{\"type\":\"fixed\",\"name\":\"Cur\",\"size\":3,\"z\":1,\"a\":2}";
        String whole = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"c\",\"type\":%s}],\"z\":1,\"a\":2}";
        api.register("part", part);
        String references = "'references':[{'name':'Cur','subject':'part','version':1}]";
        api.post("/subjects/s/versions?normalize=true", body(whole.formatted("{\"type\":\"Cur\"}"), references))
                .assertOk();

        assertEquals(
                2, lookUp("s?normalize=true", whole.formatted(part)).path("id").asInt());
    }

    @Test
    void theLatestVersionIsNeverASoftDeletedOne() {
        api.put("/config", "{'compatibility':'NONE'}");
        List.of(STRING, INT, "\"long\"").forEach(schema -> api.register("s", schema));
        List.of(3, 2)
                .forEach(
                        version -> api.delete("/subjects/s/versions/" + version).assertOk());

        api.delete("/subjects/s/versions/latest?permanent=true").assertError(40407);
        api.get("/subjects/s/versions?deletedAsNegative=true").assertJson("[1,-2,-3]");
    }

    @Test
    void listsAreFilteredAndExtendedOnRequest() {
        api.register(":.c:part", avroRecord("P"), "'ruleSet':{'domainRules':[{'name':'r','type':'CEL'}]}");
        api.register(":.c:s", avroRecord("R", "p:P"), "'references':[{'name':'P','subject':'part','version':1}]");
        api.put("/config/:.c:nick", "{'alias':'s'}").assertOk();

        assertEquals(
                List.of(":.c:part"), api.get("/schemas?ruleType=CEL").json().findValuesAsText("subject"));
        assertEquals(
                "[\":.c:nick\"]",
                api.get("/schemas?subjectPrefix=:.c:n&aliases=true")
                        .json()
                        .at("/0/aliases")
                        .toString());
        assertEquals(
                ":.c:part",
                api.get("/subjects/:.c:s/versions/1?referenceFormat=qualified")
                        .json()
                        .at("/references/0/subject")
                        .asText());
        api.delete("/subjects/:.c:s").assertOk();
        api.get("/subjects/:.c:part/versions/1/referencedby").assertJson("[]");
        api.get("/subjects/:.c:part/versions/1/referencedby?deleted=true").assertJson("[2]");
    }

    @Test
    void aRecursiveDeleteTakesTheModesOfOneContextIfAllMayBeAltered() {
        List.of(":.c:a", ":.c:b", "other")
                .forEach(subject ->
                        api.put("/mode/" + subject, "{'mode':'READONLY'}").assertOk());
        api.security.acls = permission -> !permission.name().equals(":.c:b");
        TestResponse denied = api.delete("/mode/:.c:?recursive=true");
        denied.assertError(40301);
        assertFalse(denied.body().contains(":.c:b"));
        api.get("/mode/:.c:a").assertOk();

        api.security.acls = _ -> true;
        api.delete("/mode/:.c:?recursive=true").assertJson("{'mode':null}");
        api.get("/mode/:.c:b").assertError(40409);
        api.get("/mode/other").assertOk();
    }

    @Test
    void tagsAreAddedRemovedAndFoundInAvroAndRefusedElsewhere() {
        String tags = "[{'schemaEntity':{'entityPath':'n.R.a','entityType':'sr_field'},'tags':[%s]}]";
        String add = "'schemaTagsToAdd':" + tags.formatted("'PII','X'");
        api.register("s", avroRecord("n.R", "a:int"), add, "'schemaTagsToRemove':" + tags.formatted("'X'"));

        assertEquals(
                TestResponse.parse(tags.formatted("'PII'").replace('\'', '"')),
                api.get("/schemas/ids/1?findTags=PII").json().path("schemaTags"));
        assertEquals(
                0,
                api.get("/schemas/ids/1?findTags=X").json().path("schemaTags").size());
        api.post("/subjects/t/versions", body(avroRecord("Other"), add)).assertError(42201, "n.R.a");
        api.post(
                        "/subjects/t/versions",
                        body(avroRecord("n.R", "a:int"), add, "'metadata':{'properties':{'confluent:version':'7'}}"))
                .assertError(42201, "version 7");
        String wide = avroRecord(
                "R".repeat(1000),
                IntStream.range(0, 5000).mapToObj(i -> "f" + i + ":int").toArray(String[]::new));
        api.post("/subjects/t/versions", body(wide, add)).assertError(42201, "paths");
        api.post("/subjects/t/versions", body(file(), PROTOBUF, add)).assertError(42205, "only in Avro");
    }

    @Test
    void anImportReplacesAVersionOnlyIfItMayDeleteItAndNothingRefersToIt() {
        importSchema("s", 1, avroRecord("P"), "'version':1");
        api.put("/mode/s?force=true", "{'mode':'IMPORT'}").assertOk();
        String address = "'id':2,'version':1";

        api.post(
                        "/subjects/s/versions",
                        body(avroRecord("R", "p:P"), address, "'references':[{'name':'P','subject':'s','version':1}]"))
                .assertError(42205, "refers to it");
        api.security.acls = permission -> permission.operation() != Operation.DELETE;
        api.post("/subjects/s/versions", body(INT, address)).assertError(40301);
        api.security.acls = _ -> true;
        assertEquals(2, api.register("s", INT, address));
    }

    @Test
    void whereRulesRunIsPartOfTheGuid() {
        List<JsonNode> registered = Stream.of("CLIENT", "SERVER")
                .map(place -> api.post(
                                "/subjects/" + place + "/versions",
                                body(INT, "'ruleSet':{'enableAt':'%s'}".formatted(place)))
                        .json())
                .toList();

        assertNotEquals(registered.get(0).path("guid"), registered.get(1).path("guid"));
        assertEquals(
                "SERVER",
                api.get("/schemas/guids/" + registered.get(1).path("guid").asText())
                        .json()
                        .at("/ruleSet/enableAt")
                        .asText());
    }
}
