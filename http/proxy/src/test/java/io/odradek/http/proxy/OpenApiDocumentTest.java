package io.odradek.http.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.http.proxy.shared.ProxySettings;
import io.odradek.http.server.Access;
import io.odradek.http.server.Route;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class OpenApiDocumentTest {
    private record Endpoint(
            String name,
            String permission,
            List<String> pathParameters,
            Set<String> query,
            Set<String> consumes,
            Set<String> produces) {}

    private final JsonNode document = OpenApiDocument.read();

    OpenApiDocumentTest() throws IOException {}

    @Test
    void theDescriptionEqualsTheRoutes() {
        Map<String, Endpoint> described = new TreeMap<>();
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                described.put(
                        method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), described(method.getValue()));
            }
        }
        try (RestProxy proxy = new RestProxy(
                () -> {
                    throw new AssertionError("The registry must start lazily");
                },
                _ -> {
                    throw new AssertionError("No client is needed");
                },
                new ProxySettings("cluster", 1, 1 << 30, 512, 256, false, "", Duration.ofMinutes(5)))) {
            for (Route route : proxy.routes()) {
                String key = route.method() + " " + route.path();
                boolean noContent = document.path("paths")
                        .path(route.path())
                        .path(route.method().toLowerCase(Locale.ROOT))
                        .path("responses")
                        .has("204");
                assertEquals(served(route, noContent), described.remove(key), key);
            }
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

    private static Endpoint served(Route route, boolean noContent) {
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
                route.name(),
                permission,
                pathParameters,
                new TreeSet<>(route.query()),
                new TreeSet<>(route.consumes()),
                noContent ? Set.of() : new TreeSet<>(route.produces()));
    }

    private Endpoint described(JsonNode operation) {
        JsonNode responses = operation.path("responses");
        JsonNode success = responses.path(responses.has("207") ? "207" : "200");
        return new Endpoint(
                operation.path("operationId").asText(),
                operation.path("x-permission").asText(),
                parameters(operation, "path"),
                new TreeSet<>(parameters(operation, "query")),
                mediaTypes(operation.path("requestBody")),
                mediaTypes(success));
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

    private Set<String> mediaTypes(JsonNode body) {
        Set<String> types = new TreeSet<>();
        resolve(body).path("content").fieldNames().forEachRemaining(types::add);
        return types;
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
    }
}
