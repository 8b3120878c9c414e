package io.odradek.wire.frame;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.Messages;
import io.odradek.wire.message.RequestHeader;
import io.odradek.wire.message.ResponseHeader;

/**
 * Parses request and response frames whose length prefix the network layer has already removed. Header and body are
 * separate steps, so that a server can reject a version before it parses the body.
 *
 * <p>All methods throw {@link MalformedMessageException} for malformed bytes, and {@link UnsupportedVersionException}
 * for an unknown API or version.
 */
public final class Frames {
    private Frames() {}

    /** Reads a request's header and leaves the reader at the body. The version need not exist. */
    public static RequestHeader readRequestHeader(WireReader in) {
        short id = in.peekInt16("RequestHeader.requestApiKey", 0);
        short version = in.peekInt16("RequestHeader.requestApiVersion", 2);
        return RequestHeader.read(in, apiKey(id).requestHeaderVersion(version));
    }

    /** The API a header names. */
    public static ApiKey apiKey(RequestHeader header) {
        return apiKey(header.requestApiKey());
    }

    private static ApiKey apiKey(short id) {
        ApiKey key = ApiKey.forId(id);
        if (key == null) {
            throw new UnsupportedVersionException("there is no API with the key " + id);
        }
        return key;
    }

    /**
     * Reads the body that follows a request's header. Trailing bytes are ignored, as in Apache Kafka: librdkafka 2.12
     * to 2.15 requests all topics in Metadata v9 and later with a four-byte count instead of a one-byte one.
     */
    public static Request readRequestBody(WireReader in, RequestHeader header) {
        return Messages.readRequest(apiKey(header), in, header.requestApiVersion());
    }

    /** Reads a response's header and leaves the reader at the body. */
    public static ResponseHeader readResponseHeader(WireReader in, ApiKey key, short version) {
        return ResponseHeader.read(in, key.responseHeaderVersion(version));
    }

    /** Reads the body that follows a response's header, to its last byte. */
    public static Response readResponseBody(WireReader in, ApiKey key, short version) {
        Response body = Messages.readResponse(key, in, version);
        in.expectEnd(key.apiName() + "Response");
        return body;
    }
}
