package io.odradek.schemas.proxy.shared;

import io.odradek.schemas.http.server.Exchange;
import io.odradek.schemas.proxy.client.KafkaClients;
import io.odradek.schemas.proxy.client.TopicDirectory;
import io.odradek.schemas.proxy.codec.Codecs;
import io.odradek.schemas.proxy.runtime.MaintenanceThread;

/** The services that the groups of routes share. All are thread-safe. */
public record ProxyContext(
        ProxySettings settings,
        KafkaClients clients,
        TopicDirectory topics,
        Codecs codecs,
        MaintenanceThread maintenance) {
    /** The URL under which the client reaches this node, without a trailing slash. */
    public String baseUrl(Exchange exchange) {
        return settings.advertisedUrl().isEmpty() ? exchange.origin() : settings.advertisedUrl();
    }
}
