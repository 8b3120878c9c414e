package io.odradek.http.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;

/** How an API writes its errors. */
public record ErrorFormat(String mediaType, Function<HttpError, JsonNode> body) {
    /** Confluent's form, {@code {"error_code":N,"message":"..."}}. */
    static ErrorFormat confluent(String mediaType) {
        return new ErrorFormat(
                mediaType,
                error -> Json.object().put("error_code", error.code()).put("message", error.getMessage()));
    }

    ErrorFormat as(String otherMediaType) {
        return new ErrorFormat(otherMediaType, body);
    }
}
