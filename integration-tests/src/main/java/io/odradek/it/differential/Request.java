package io.odradek.it.differential;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A request before it is encoded. */
record Request(ApiKeys api, int version, Struct body) {
    static Request latest(ApiKeys api, Struct body) {
        return new Request(api, api.latestVersion(false), body);
    }

    ApiMessage message() {
        return Messages.request(api, (short) version, body);
    }
}
