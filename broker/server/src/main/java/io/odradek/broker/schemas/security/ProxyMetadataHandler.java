package io.odradek.broker.schemas.security;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.MetadataRequest;

/**
 * Creates no topic for the REST proxy's clients. A producer of kafka-clients always asks for that, and would bring a deleted topic back with
 * its next refresh. It precedes the authorizer, which would check the permission to create. Thread-safe.
 */
public record ProxyMetadataHandler(ApiHandler<MetadataRequest> delegate) implements DelegatingHandler<MetadataRequest> {
    static final String CLIENT_ID = "odradek-rest-proxy";

    @SuppressWarnings("unchecked") // The key determines the handler's request type.
    public static HandlerRegistry around(HandlerRegistry all) {
        return all.wrap(handler -> handler.key() == ApiKey.METADATA
                ? new ProxyMetadataHandler((ApiHandler<MetadataRequest>) handler)
                : handler);
    }

    @Override
    public void handle(RequestContext context, MetadataRequest request, Responder responder) {
        delegate.handle(
                context,
                context.clientId().equals(CLIENT_ID)
                        ? request.toBuilder().allowAutoTopicCreation(false).build()
                        : request,
                responder);
    }
}
