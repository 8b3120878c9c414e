package io.odradek.http.proxy.consume.support;

import io.odradek.client.BearerTokenLogin;
import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentity;
import io.odradek.http.proxy.client.KafkaClients;
import io.odradek.http.proxy.codec.EmbeddedFormat;
import io.odradek.http.proxy.fetch.ConnectionPool;
import io.odradek.http.proxy.fetch.FetchMemory;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.time.Duration;
import org.apache.kafka.common.IsolationLevel;

/** Creates fetchers and renderers that share one memory budget. Thread-safe. */
public final class Readers implements AutoCloseable {
    private final ProxyContext context;
    private final FetchMemory memory;
    private final ConnectionPool connections = new ConnectionPool();

    public Readers(ProxyContext context, long fetchBytes) {
        this.context = context;
        memory = new FetchMemory(fetchBytes);
        context.maintenance().every(Duration.ofSeconds(1), connections::closeExpired);
    }

    public static HttpError outOfMemory() {
        return new HttpError(503, "The memory for fetched records is taken by other readers; retry later.")
                .withRetryAfter(Duration.ofSeconds(1));
    }

    /** This also passes a refreshed bearer token on to the caller's existing clients. */
    public ClientIdentity identity(Caller caller) {
        return context.clients().identity(caller);
    }

    public Fetcher fetcher(Caller caller, IsolationLevel isolation) {
        ClientIdentity identity = identity(caller);
        FetchMemory.Account account = memory.account(caller.principal());
        return KafkaClients.withClassLoader(
                () -> connections.open(identity.key(), () -> BearerTokenLogin.settings(identity), account, isolation));
    }

    public RecordRenderer renderer(Exchange exchange, EmbeddedFormat keyFormat, EmbeddedFormat valueFormat) {
        return new RecordRenderer(
                context.codecs().decoder(exchange),
                memory.account(exchange.caller().principal()),
                keyFormat,
                valueFormat);
    }

    @Override
    public void close() {
        connections.close();
    }
}
