package io.odradek.it.console;

import static io.odradek.tools.cli.Json.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.cli.Json;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Calls a console's API as its pages do, and keeps its cookies. */
final class ConsoleHttpClient {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String url;
    private final Map<String, String> cookies = new ConcurrentHashMap<>();

    ConsoleHttpClient(String url) {
        this.url = url;
    }

    HttpResponse<String> signIn(String user, String password) throws Exception {
        return send("POST sign-in", "user", user, "password", password);
    }

    /** @param request a method and a path below /api/ */
    HttpResponse<String> send(String request, Object... fields) throws Exception {
        String form = object(fields).entrySet().stream()
                .map(e -> e.getKey() + "=" + URLEncoder.encode(String.valueOf(e.getValue()), UTF_8))
                .collect(Collectors.joining("&"));
        String address = url + "api/" + request.split(" ")[1];
        var builder = request.startsWith("GET")
                ? HttpRequest.newBuilder(URI.create(address + "?" + form))
                : HttpRequest.newBuilder(URI.create(address)).POST(HttpRequest.BodyPublishers.ofString(form));
        var response = HTTP.send(
                builder.headers("X-Odradek-Console", "1", "Cookie", String.join("; ", cookies.values()))
                        .timeout(Duration.ofMinutes(1))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        for (String cookie : response.headers().allValues("Set-Cookie")) {
            // A cleared cookie is kept, so that tests see whether the node has ended its session.
            if (!cookie.contains("Max-Age=0")) {
                cookies.put(cookie.split("=")[0], cookie.split(";")[0]);
            }
        }
        return response;
    }

    int status(String request, Object... fields) throws Exception {
        return send(request, fields).statusCode();
    }

    Map<?, ?> json(String request, Object... fields) throws Exception {
        var response = send(request, fields);
        assertEquals(200, response.statusCode(), response.body());
        return (Map<?, ?>) requireNonNull(Json.parse(response.body()));
    }

    /** Returns one field of each row, as text. */
    List<String> column(String name, String request, Object... fields) throws Exception {
        return ((List<?>) requireNonNull(json(request, fields).get("rows")))
                .stream()
                        .map(row -> String.valueOf(((Map<?, ?>) row).get(name)))
                        .toList();
    }
}
