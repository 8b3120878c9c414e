package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Requests and assertions for the routes that read records. Their JSON has single quotes for double ones. */
final class ConsumerCalls {
    static final Duration WAIT = Duration.ofSeconds(60);

    private ConsumerCalls() {}

    static RestClient instance(RestClient node, String group, String options) {
        JsonElement created =
                node.post("/consumers/" + group, json("{" + options + "}")).ok();
        String uri = created.getAsJsonObject().get("base_uri").getAsString();
        assertTrue(uri.startsWith(node.url() + "/consumers/"), uri);
        return new RestClient(uri);
    }

    static void post(RestClient client, String path, String body) {
        RestClient.Response response = client.post(path, json(body));
        assertEquals(path.equals("/offsets") ? 200 : 204, response.status(), response.body());
    }

    static List<String> poll(RestClient consumer, int count) {
        List<String> values = new ArrayList<>();
        long start = System.nanoTime();
        while (values.size() < count && System.nanoTime() - start < WAIT.toNanos()) {
            values.addAll(recordValues(consumer.get("/records").ok()));
        }
        return values;
    }

    static List<String> recordValues(JsonElement records) {
        return records.getAsJsonArray().asList().stream()
                .map(record -> record.getAsJsonObject().get("value").getAsString())
                .toList();
    }

    /** The values and the next offset. */
    static String page(RestClient.Response response) {
        JsonObject page = response.ok().getAsJsonObject();
        return recordValues(page.get("records")) + " " + page.get("next_offset");
    }

    static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }

    static void assertJson(String expected, RestClient.Response response) {
        assertEquals(JsonParser.parseString(json(expected)), response.ok());
    }

    static void assertError(int code, String messagePart, RestClient.Response response) {
        assertEquals(code, response.errorCode(), response.toString());
        assertTrue(response.body().contains(messagePart), response.toString());
    }
}
