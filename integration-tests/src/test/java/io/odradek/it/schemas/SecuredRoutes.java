package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Calls every route that a port's OpenAPI document describes, on resources that are all named {@link #SECRET}. */
final class SecuredRoutes {
    static final String SECRET = "classified";

    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");

    /** The routes that a user without ACLs may call, because they show nothing stored or filter what they show. */
    private static final Set<String> WITHOUT_ACL = Set.of(
            "GET /",
            "GET /openapi.json",
            "GET /v1/metadata/id",
            "GET /v1/metadata/version",
            "GET /v1/metadata/deployment",
            "POST /",
            "GET /associations/subjects/{subject}",
            "GET /associations/resources/{resource}",
            "GET /associations/resources/{namespace}/{resource}",
            "GET /schemas/types",
            "GET /schemas",
            "GET /subjects",
            "GET /contexts",
            "GET /schemas/ids/{id}/subjects",
            "GET /schemas/ids/{id}/versions",
            "GET /schemas/guids/{guid}/ids",
            "GET /brokers",
            "GET /topics",
            "GET /v3/clusters",
            "GET /v3/clusters/{cluster}");

    private final List<String> routes = new ArrayList<>();
    private final Map<String, String> parameters;

    /** @param registry a client that may register the schema that the routes then name */
    SecuredRoutes(RestClient port, RestClient registry, String clusterId) {
        JsonObject paths = port.get("/openapi.json").ok().getAsJsonObject().getAsJsonObject("paths");
        for (String path : paths.keySet()) {
            paths.getAsJsonObject(path).keySet().stream()
                    .filter(METHODS::contains)
                    .forEach(method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path));
        }
        assertTrue(routes.size() > 10, routes::toString);
        if (routes.contains("GET /brokers")) {
            // On a busy machine, loading the proxy's first Kafka client can outlast a request's timeout.
            SecuredNode.awaitStatus(200, () -> port.get("/brokers"));
        }
        int id = registry.register(SECRET, "AVRO", "{\"type\":\"fixed\",\"name\":\"" + SECRET + "\",\"size\":1}");
        String guid = registry.get("/subjects/" + SECRET + "/versions/1")
                .ok()
                .getAsJsonObject()
                .get("guid")
                .getAsString();
        parameters = Map.of(
                "{id}",
                Integer.toString(id),
                "{guid}",
                guid,
                "{cluster}",
                clusterId,
                "{version}",
                "1",
                "{partition}",
                "0");
    }

    void assertAllUnauthenticated(RestClient client) {
        assertAll(client, (_, response) -> response.status() == 401 && response.errorCode() == 401);
    }

    void assertAllDenied(RestClient client) {
        assertAll(
                client,
                (route, response) -> WITHOUT_ACL.contains(route)
                        ? response.status() < 500
                                && response.status() != 401
                                && !response.body().contains(SECRET)
                        : response.status() == 403 && response.errorCode() == 40301);
    }

    private void assertAll(RestClient client, BiPredicate<String, RestClient.Response> expected) {
        List<String> unexpected = new ArrayList<>();
        for (String route : routes) {
            String[] parts = route.split(" ", 2);
            String path = parts[1];
            for (Map.Entry<String, String> parameter : parameters.entrySet()) {
                path = path.replace(parameter.getKey(), parameter.getValue());
            }
            RestClient.Response response =
                    client.send(parts[0], path.replaceAll("\\{\\w+}", SECRET), parts[0].startsWith("P") ? "{}" : null);
            if (!expected.test(route, response)) {
                unexpected.add(route + ": " + response);
            }
        }
        assertEquals(List.of(), unexpected);
    }
}
