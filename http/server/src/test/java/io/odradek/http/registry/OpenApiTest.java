package io.odradek.http.registry;

import static io.odradek.http.registry.TestRegistry.avroRecord;
import static io.odradek.http.registry.TestRegistry.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.http.server.Access;
import io.odradek.http.server.Route;
import io.odradek.http.server.TestResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OpenApiTest {
    private record Endpoint(
            String name,
            String permission,
            List<String> pathParameters,
            List<String> query,
            List<String> consumes,
            List<String> produces) {}

    @AutoClose
    private final TestRegistry api = new TestRegistry();

    private final JsonNode document = api.get("/openapi.json").json();

    @Test
    void theDescriptionEqualsTheRoutes() {
        Map<String, Endpoint> described = new TreeMap<>();
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                described.put(
                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), described(method.getValue()));
            }
        }
        for (Route route : RegistryApi.routes(api.registry, TestRegistry.IDENTITY)) {
            String key = route.method() + " " + route.path();
            assertEquals(served(route), described.remove(key), key);
        }
        assertEquals(Map.of(), described);
    }

    @Test
    void everyReferenceResolves() {
        List<String> references = document.findValuesAsText("$ref");
        assertFalse(references.isEmpty());
        references.forEach(
                reference -> assertTrue(document.at(reference.substring(1)).isObject(), reference));
    }

    @Test
    void responsesHaveTheDescribedFieldsAndTypes() {
        api.register("part", avroRecord("P"));
        String request = body(
                avroRecord("W", "p:P"),
                "'references':[{'name':'P','subject':'part','version':1}]",
                "'metadata':{'properties':{'a':'b'},'sensitive':['c'],'tags':{'W.p':['PII']}}",
                "'ruleSet':{'domainRules':[{'name':'r','kind':'CONDITION','mode':'WRITE','type':'CEL','expr':'true'}]}",
                "'compatibility':'FULL','mode':'READWRITE'");
        String guid =
                api.post("/subjects/s/versions", request).json().path("guid").asText();
        List<Route> routes = new ArrayList<>(RegistryApi.routes(api.registry, TestRegistry.IDENTITY));
        routes.removeIf(route -> route.method().equals("DELETE"));
        routes.sort((a, b) -> b.method().compareTo(a.method()));
        for (Route route : routes) {
            String path = route.path()
                    .replace("{subject}", "s")
                    .replace("{version}", "1")
                    .replace("{id}", "2")
                    .replace("{guid}", guid)
                    .replaceAll("\\{\\w+}", "t");
            TestResponse response = api.http.send(
                    route.method(),
                    path + "?verbose=true&fetchMaxId=true&key=a&value=b",
                    route.consumes().isEmpty() ? "" : request);
            JsonNode operation = document.path("paths")
                    .path(route.path())
                    .path(route.method().toLowerCase(Locale.ROOT));
            JsonNode schema = resolve(operation.at("/responses/200")).at("/content/application~1json/schema");
            assertConforms(route.name(), schema, response.json());
        }
    }

    private void assertConforms(String where, JsonNode reference, JsonNode value) {
        JsonNode schema = resolve(reference);
        assertTrue(schema.isObject(), where + " is not described");
        String type = value.isIntegralNumber()
                ? "integer"
                : value.getNodeType().name().toLowerCase(Locale.ROOT);
        assertEquals(schema.path("type").asText(type), type, where);
        schema.path("required").forEach(name -> assertTrue(value.has(name.asText()), where + " lacks " + name));
        if (schema.has("items")) {
            value.forEach(item -> assertConforms(where + "[]", schema.path("items"), item));
        } else if (schema.has("additionalProperties")) {
            value.forEach(item -> assertConforms(where + ".*", schema.path("additionalProperties"), item));
        } else if (schema.has("properties")) {
            value.properties()
                    .forEach(field -> assertConforms(
                            where + "." + field.getKey(),
                            schema.path("properties").path(field.getKey()),
                            field.getValue()));
        }
    }

    private static Endpoint served(Route route) {
        String permission = switch (route.access()) {
            case Access.Required required -> required.operation().name();
            case Access.Filtered filtered -> "filtered by " + filtered.operation();
            case Access.Authenticated _ -> "authenticated";
            case Access.Page _ -> "none";
        };
        List<String> pathParameters = Pattern.compile("\\{(\\w+)}")
                .matcher(route.path())
                .results()
                .map(match -> match.group(1))
                .toList();
        return new Endpoint(
                route.name(), permission, pathParameters, route.query(), route.consumes(), route.produces());
    }

    private Endpoint described(JsonNode operation) {
        JsonNode responses = operation.path("responses");
        return new Endpoint(
                operation.path("operationId").asText(),
                operation.path("x-permission").asText(),
                parameters(operation, "path"),
                parameters(operation, "query"),
                mediaTypes(operation.path("requestBody")),
                mediaTypes(responses.path(responses.has("200") ? "200" : "default")));
    }

    private List<String> parameters(JsonNode operation, String place) {
        return operation
                .path("parameters")
                .valueStream()
                .map(this::resolve)
                .filter(parameter -> parameter.path("in").asText().equals(place))
                .map(parameter -> parameter.path("name").asText())
                .toList();
    }

    private List<String> mediaTypes(JsonNode body) {
        return resolve(body)
                .path("content")
                .propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
    }
}
