package io.odradek.http.proxy.shared;

import io.odradek.common.http.Operation;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Route;
import java.util.List;
import org.apache.kafka.common.KafkaException;

/** The media types, access rules and path parameters that the proxy's routes share. */
public final class ProxyRoute {
    public static final String V2 = "application/vnd.kafka.v2+json";
    public static final List<String> V2_TYPES = List.of(V2, "application/vnd.kafka+json", "application/json");
    public static final List<String> V3_TYPES = List.of("application/json");

    private ProxyRoute() {}

    /** A route with the v2 response types. {@code endpoint} is a method and a path, such as {@code GET /topics}. */
    public static Route.Builder v2(String name, String endpoint, Access access) {
        String[] parts = endpoint.split(" ", 2);
        return Route.of(name, parts[0], parts[1], access).produces(V2_TYPES);
    }

    public static Route.Builder v3(String name, String endpoint, Access access) {
        return v2(name, endpoint, access).produces(V3_TYPES);
    }

    /** The operation on the topic in the path's parameter {@code topic}. */
    public static Access onTopic(Operation operation) {
        return new Access.Required(
                operation, exchange -> new Access.Resource(ResourceType.TOPIC, exchange.path("topic")));
    }

    /** Gives the exceptions of Kafka's clients their error codes. This does not cover the writer of the reply. */
    public static Route.Handler mappingErrors(Route.Handler handler) {
        return exchange -> {
            try {
                return handler.handle(exchange);
            } catch (KafkaException e) {
                throw KafkaErrors.toHttp(e);
            }
        };
    }

    /** The path's parameter {@code partition}. */
    public static int partition(Exchange exchange) {
        String text = exchange.path("partition");
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new HttpError(
                    KafkaErrors.PARTITION_NOT_FOUND, "A partition is a number, not " + HttpError.quote(text) + ".");
        }
    }

    /** Refuses a path whose parameter {@code cluster} is another cluster's id. */
    public static void requireCluster(Exchange exchange, String clusterId) {
        String named = exchange.path("cluster");
        if (!named.equals(clusterId)) {
            throw new HttpError(
                    404, "Cluster " + HttpError.quote(named) + " was not found; this is cluster " + clusterId + ".");
        }
    }
}
