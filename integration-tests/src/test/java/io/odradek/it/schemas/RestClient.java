package io.odradek.it.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Calls one HTTP listener. Immutable. A body is sent as {@code application/json} unless a header sets another type. */
public final class RestClient {
    private static final HttpClient PLAIN = newClient().build();

    private final String url;
    private final HttpClient http;
    private final Map<String, String> headers;
    private final Duration timeout;

    public record Response(int status, HttpHeaders headers, String body) {
        public JsonElement json() {
            return JsonParser.parseString(body);
        }

        /** The body of a successful response; any other fails the test. */
        public JsonElement ok() {
            if (status / 100 != 2) {
                throw new AssertionError("Expected a successful response, but got " + this);
            }
            return json();
        }

        /** The {@code error_code} of the body; 0 if it has none. */
        public int errorCode() {
            return json() instanceof JsonObject object && object.has("error_code")
                    ? object.get("error_code").getAsInt()
                    : 0;
        }

        @Override
        public String toString() {
            return status + " " + body;
        }
    }

    /** @param url without a trailing slash */
    public RestClient(String url) {
        this(url, PLAIN, Map.of(), Duration.ofSeconds(60));
    }

    private RestClient(String url, HttpClient http, Map<String, String> headers, Duration timeout) {
        this.url = url;
        this.http = http;
        this.headers = headers;
        this.timeout = timeout;
    }

    public String url() {
        return url;
    }

    public RestClient header(String name, String value) {
        var more = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        more.putAll(headers);
        more.put(name, value);
        return new RestClient(url, http, more, timeout);
    }

    public RestClient basic(String user, String password) {
        return header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    public RestClient bearer(String token) {
        return header("Authorization", "Bearer " + token);
    }

    public RestClient tls(SSLContext context) {
        return new RestClient(url, newClient().sslContext(context).build(), headers, timeout);
    }

    public RestClient timeout(Duration other) {
        return new RestClient(url, http, headers, other);
    }

    public Response get(String path) {
        return send("GET", path, null);
    }

    public Response post(String path, String body) {
        return send("POST", path, body);
    }

    public Response put(String path, String body) {
        return send("PUT", path, body);
    }

    public Response delete(String path) {
        return send("DELETE", path, null);
    }

    /** Registers a schema of type AVRO, PROTOBUF or JSON, and returns its id. */
    public int register(String subject, String schemaType, String schema) {
        var body = new JsonObject();
        body.addProperty("schemaType", schemaType);
        body.addProperty("schema", schema);
        return post("/subjects/" + subject + "/versions", body.toString())
                .ok()
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    /** @throws UncheckedIOException if the connection fails or times out */
    public Response send(String method, String path, @Nullable String body) {
        var request = HttpRequest.newBuilder(URI.create(url + path)).timeout(timeout);
        if (body == null) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            request.method(method, HttpRequest.BodyPublishers.ofString(body))
                    .header("Content-Type", "application/json");
        }
        headers.forEach(request::setHeader);
        try {
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), response.headers(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + url + path + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during " + method + " " + path, e);
        }
    }

    private static HttpClient.Builder newClient() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
    }
}
