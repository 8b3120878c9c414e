package io.odradek.http.registry;

import static io.odradek.common.http.Operation.ALTER_CONFIGS;
import static io.odradek.common.http.Operation.DELETE;
import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.common.http.Operation.READ;
import static io.odradek.common.http.Operation.WRITE;
import static io.odradek.http.registry.TestRegistry.INT;
import static io.odradek.http.registry.TestRegistry.STRING;
import static io.odradek.http.registry.TestRegistry.avroRecord;
import static io.odradek.http.registry.TestRegistry.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.server.Access;
import io.odradek.http.server.Route;
import io.odradek.http.server.TestResponse;
import io.odradek.schemas.registry.model.RegistryStats;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PermissionsTest {
    private static final String TO_PART = "'references':[{'name':'P','subject':'part','version':1}]";

    @AutoClose
    private final TestRegistry api = new TestRegistry();

    /** A new route is covered without a change here. */
    @Test
    void aCallerWithoutPermissionsLearnsAndChangesNothingOnAnyRoute() {
        String schema = avroRecord("Private");
        String guid = api.post("/subjects/private/versions", body(schema))
                .json()
                .path("guid")
                .asText();
        api.register(":.private:private", schema);
        RegistryStats before = api.registry.stats();
        api.security.allowOnly();
        for (Route route : RegistryApi.routes(api.registry, TestRegistry.IDENTITY)) {
            for (String prefix : route.path().contains("{context}") ? List.of("") : List.of("", "/contexts/.private")) {
                TestResponse response = call(
                        route,
                        prefix + route.path().replace("{guid}", guid).replaceAll("\\{(namespace|resource)}", "t"),
                        "private");
                if (route.access() instanceof Access.Required) {
                    response.assertError(40301);
                } else {
                    assertTrue(Set.of(200, 403, 404).contains(response.status()), route.name() + response);
                    assertFalse(response.body().toLowerCase(Locale.ROOT).contains("private"), route.name() + response);
                    assertTrue(route.method().equals("GET") || route.path().equals("/"), route.name());
                }
            }
        }
        assertEquals(before, api.registry.stats());
    }

    @Test
    void eachRouteNeedsExactlyItsOwnPermission() {
        for (Route route : RegistryApi.routes(api.registry, TestRegistry.IDENTITY)) {
            if (route.access() instanceof Access.Required required) {
                Permission needed = route.path().contains("{subject}")
                        ? Permission.onSubject(required.operation(), "s")
                        : route.path().contains("{context}")
                                ? Permission.onSubject(required.operation(), ":.private:")
                                : Permission.onRegistry(required.operation());
                api.security.acls = permission -> !permission.equals(needed);
                call(route, route.path(), "s").assertError(40301);
                api.security.allowOnly(needed);
                int status = call(route, route.path(), "s").status();
                assertTrue(status != 403 && status < 500, route.name() + " " + status);
            }
        }
    }

    @Test
    void noSpellingAvoidsADenial() {
        api.security.acls = permission -> permission.type() == ResourceType.SUBJECT
                && !Set.of("s", ":.x:s").contains(permission.name());
        for (String path : List.of(
                "/config/s",
                "/config/%73/",
                "/config/:.:s",
                "/contexts/./config/s",
                "/contexts/.y/config/:.:s",
                "/contexts/x/config/s",
                "/config/",
                "/config/:.:",
                "/config/:.",
                "/config/:.__GLOBAL:",
                "/contexts/./config",
                "/contexts/__GLOBAL/config")) {
            api.put(path, "{'compatibility':'NONE'}").assertError(40301);
        }
        api.put("/config/t", "{'compatibility':'NONE'}").assertOk();
    }

    @Test
    void listsAreFilteredBeforeTheyArePaged() {
        List.of("a", "b", "c", "d", ":.x:e", ":.y:f").forEach(subject -> api.register(subject, INT));
        String guid = api.get("/schemas/ids/1").json().path("guid").asText();
        api.security.acls = permission -> Set.of("b", "d", ":.y:f").contains(permission.name());
        api.get("/subjects?offset=1&limit=1").assertJson("['d']");
        assertEquals(List.of("b", "d"), api.get("/schemas?limit=2").json().findValuesAsText("subject"));
        api.get("/schemas/ids/1/subjects").assertJson("['b','d']");
        api.get("/schemas/ids/1/versions?limit=1").assertJson("[{'subject':'b','version':1}]");
        api.get("/schemas/guids/" + guid + "/ids").assertJson("[{'context':'.','id':1},{'context':'.y','id':1}]");
        api.get("/contexts").assertJson("['.','.y']");
    }

    @Test
    void describeShowsNamesButNoSchemas() {
        api.register("s", INT);
        api.security.allowOnly(Permission.onSubject(DESCRIBE, "s"));
        api.get("/subjects").assertJson("['s']");
        api.get("/schemas").assertJson("[]");
        api.get("/schemas/ids/1").assertError(40301);
    }

    @Test
    void anIdIsReadableThroughAnyOfItsSubjectsAndIsAudited() {
        api.register("hidden", INT);
        api.register("mine", INT);
        api.register("other", STRING);
        api.security.allowOnly(Permission.onSubject(READ, "mine"));
        api.security.audit.clear();
        assertEquals(
                "mine",
                api.get("/schemas/ids/1?subject=hidden").json().path("subject").asText());
        api.get("/schemas/ids/2?subject=mine").assertError(40301, "any subject that has this schema");
        api.get("/schemas/ids/3").assertError(40403);
        assertEquals(
                List.of("mine true", "other false"),
                api.security.audit.stream()
                        .map(entry -> entry.permission().name() + " " + entry.allowed())
                        .toList());
    }

    @Test
    void anAliasGivesNoAccessToItsTarget() {
        api.register("theirs", INT);
        api.security.acls = permission -> permission.name().equals("mine");
        api.put("/config/mine", "{'alias':'theirs'}").assertOk();
        api.get("/subjects/mine/versions/1").assertError(40301, "'theirs'");
        api.post("/subjects/mine/versions", body("\"long\"")).assertError(40301);
        api.delete("/subjects/mine").assertError(40301);
        api.get("/schemas/ids/1?subject=mine").assertError(40301);
    }

    @Test
    void aReferenceGivesNoAccessToItsTarget() {
        api.register("part", avroRecord("P", "secret:int"));
        String whole = body(avroRecord("W", "p:P"), TO_PART);
        api.post("/subjects/whole/versions", whole).assertOk();
        api.security.acls = permission -> !permission.name().equals("part");
        for (String path :
                List.of("/subjects/mine/versions", "/subjects/whole", "/compatibility/subjects/whole/versions")) {
            api.post(path, whole).assertError(40301, "READ on subject 'part'");
        }
        api.get("/subjects/whole/versions/1").assertOk();
        api.get("/schemas/ids/2?format=resolved").assertError(40301, "'part'");

        TestResponse indirect = api.post(
                "/subjects/mine/versions?format=resolved",
                body(avroRecord("M", "w:W"), "'references':[{'name':'W','subject':'whole','version':1}]"));
        assertFalse(indirect.text().contains("secret"));
        api.get("/subjects/mine/versions/1/schema?format=RESOLVED").assertError(40301, "'part'");
    }

    @Test
    void reasonsDoNotQuoteADeniedReference() {
        api.register("part", avroRecord("P", "secret:int"));
        api.register("middle", avroRecord("M", "p:P"), TO_PART);
        String inlined =
                avroRecord("W", "m:M").replace("\"M\"", avroRecord("M", "p:P").replace("\"P\"", avroRecord("P")));
        String toMiddle = "'references':[{'name':'M','subject':'middle','version':-1}]";
        api.register("inlined", inlined);
        api.register("referring", avroRecord("W", "m:M"), toMiddle);
        api.put("/config", "{'compatibility':'FULL'}").assertOk();
        // The denied schema is behind the request in one case, and behind the stored version in the other.
        Map.of("inlined", body(avroRecord("W", "m:M"), toMiddle), "referring", body(inlined))
                .forEach((subject, request) -> {
                    String versions = "/subjects/" + subject + "/versions";
                    for (String path : List.of(
                            versions,
                            "/compatibility" + versions + "?verbose=true",
                            "/compatibility" + versions + "/1?verbose=true")) {
                        api.security.acls = permission -> !permission.equals(Permission.onSubject(READ, "part"));
                        TestResponse shown = api.post(path, request);
                        assertTrue(shown.body().contains("secret"), path + shown);
                        api.security.acls = permission -> !permission.name().equals("part");
                        TestResponse withheld = api.post(path, request);
                        assertEquals(shown.status(), withheld.status());
                        assertTrue(
                                withheld.body().contains("withheld")
                                        && !withheld.body().contains("secret"),
                                path + withheld);
                    }
                });
        for (String path : List.of("/subjects/referring", "/subjects/referring/versions")) {
            api.post(path, body(avroRecord("W", "m:Unknown"), toMiddle)).assertError(42201, "withheld");
            api.post(path, body(avroRecord("W", "m:Unknown"))).assertError(42201, "Unknown");
        }
    }

    @Test
    void aDeserializerCanReadExactlyTheVersionsThatItsSchemaRefersTo() {
        api.register("part", avroRecord("P"));
        api.register("middle", avroRecord("M", "p:P"), TO_PART);
        api.register("whole", avroRecord("W", "m:M"), "'references':[{'name':'M','subject':'middle','version':1}]");
        api.put("/config/part", "{'compatibility':'NONE'}").assertOk();
        api.register("part", avroRecord("P", "secret:int"));
        api.security.acls = permission -> permission.type() == ResourceType.REFERENCED_SUBJECT;
        api.get("/subjects/part/versions/1").assertError(40301);
        api.security.acls = api.security.acls.or(Permission.onSubject(READ, "whole")::equals);
        api.get("/subjects/middle/versions/1").assertOk();
        api.get("/subjects/part/versions/1/schema").assertOk();
        for (String version : List.of("2", "3", "latest", "-1")) {
            api.get("/subjects/part/versions/" + version).assertError(40301);
        }
        api.post("/subjects/whole", body(avroRecord("W", "p:P"), TO_PART)).assertError(40301);
        api.registry.deleteSubject("whole", false);
        api.registry.deleteSubject("middle", false);
        api.get("/subjects/middle/versions/1?deleted=true").assertOk();
        api.get("/subjects/part/versions/1").assertOk();
        api.security.allowOnly(Permission.onSubject(READ, "whole"));
        api.get("/subjects/middle/versions/1").assertError(40301);
    }

    @Test
    void aWriterMayConfirmTheLevelInEffectButChangesNothing() {
        api.register("s", INT);
        RegistryStats before = api.registry.stats();
        api.security.allowOnly(Permission.onSubject(WRITE, "s"), Permission.onRegistry(WRITE));
        api.put("/config/s", "{'compatibility':'BACKWARD'}").assertJson("{'compatibility':'BACKWARD'}");
        for (String change : List.of(
                "{'compatibility':'NONE'}", "{'compatibility':'BACKWARD','alias':'t'}", "{'compatibility':null}")) {
            api.put("/config/s", change).assertError(40301, "ALTER_CONFIGS");
        }
        api.put("/config/:.:", "{'compatibility':'BACKWARD'}").assertError(40301);
        assertEquals(before, api.registry.stats());
    }

    @Test
    void everyChangeIsAudited() {
        api.register(":.x:s", INT);
        api.put("/config", "{'compatibility':'FULL','defaultMetadata':{'properties':{'k':'secret'}}}");
        api.delete("/config");
        api.put("/config/t", "{'alias':'u'}");
        api.delete("/config/t");
        api.put("/mode", "{'mode':'READWRITE'}");
        api.delete("/mode");
        api.put("/mode/t", "{'mode':'READONLY'}");
        api.delete("/mode/t");
        api.delete("/subjects/:.x:s/versions/1");
        api.delete("/subjects/:.x:s?permanent=true");
        api.delete("/contexts/.x");
        assertEquals(
                RegistryApi.routes(api.registry, TestRegistry.IDENTITY).stream()
                        .filter(route -> route.access() instanceof Access.Required required
                                && Set.of(WRITE, DELETE, ALTER_CONFIGS).contains(required.operation()))
                        .map(Route::name)
                        .collect(Collectors.toSet()),
                api.security.changes.stream()
                        .map(change -> change.substring(0, change.indexOf(' ')))
                        .collect(Collectors.toSet()));
        assertEquals(
                List.of(
                        "registerSchema [:.x:s] registered version 1 with id 1",
                        "updateConfig [] set compatibility=FULL, defaultMetadata"),
                api.security.changes.subList(0, 2));
    }

    @Test
    void referrersAreFiltered() {
        api.register("part", avroRecord("P"));
        api.register("a", avroRecord("A", "p:P"), TO_PART);
        api.register("b", avroRecord("B", "p:P"), TO_PART);
        api.security.acls = permission -> !permission.name().equals("a");
        api.get("/subjects/part/versions/1/referencedby").assertJson("[3]");
    }

    @Test
    void aWriterCannotReadTheLatestVersionByOmittingTheSchema() {
        api.security.allowOnly(Permission.onSubject(WRITE, "s"));
        assertEquals(1, api.register("s", INT));
        api.post("/subjects/s/versions", "{\"metadata\":{\"properties\":{\"a\":\"b\"}}}")
                .assertError(40301, "READ");
    }

    @Test
    void choosingIdsNeedsAPermissionOnTheWholeContext() {
        api.security.acls = permission -> Set.of("s", ":.x:", ":.x:s").contains(permission.name());
        api.put("/mode/s", "{'mode':'IMPORT'}").assertError(40301, "ALTER_CONFIGS on the registry");
        api.put("/mode/s", "{'mode':'READONLY'}").assertOk();
        api.put("/mode/:.x:s", "{'mode':'IMPORT'}").assertOk();
    }

    private TestResponse call(Route route, String path, String subject) {
        String filled = path.replace("{subject}", subject)
                .replace("{context}", ".private")
                .replaceAll("\\{(version|id)}", "1");
        return api.http.send(route.method(), filled, route.consumes().isEmpty() ? "" : body(INT, "'mode':'READWRITE'"));
    }
}
