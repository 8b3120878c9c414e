package io.odradek.it.differential;

import org.apache.kafka.common.protocol.ApiKeys;

/** A request and its response, both normalized. */
record Exchange(ApiKeys api, int version, Struct request, Struct response) {
    /** Whether the response has no top-level error. */
    boolean succeeded() {
        return response.get("errorCode") == null || response.succeeded();
    }
}
