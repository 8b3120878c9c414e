package io.odradek.http.proxy.codec;

import io.odradek.http.server.Exchange;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.registry.SchemaRegistry;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Creates the decoder and the schema resolver of a request. Thread-safe. */
public final class Codecs {
    /** A conversion may expand a small input up to {@code SchemaLimits.jsonCharsMax}, so few run at the same time. */
    private static final int MAX_CONVERSIONS = 4;

    @FunctionalInterface
    interface Conversion<T> {
        T run() throws InvalidPayloadException;
    }

    private final Semaphore conversions = new Semaphore(MAX_CONVERSIONS);
    private final Supplier<SchemaRegistry> registry;

    /** The supplier is called only for a format that has a schema, so the registry can start lazily. */
    public Codecs(Supplier<SchemaRegistry> registry) {
        this.registry = registry;
    }

    /** The decoder remembers the caller's permissions, so a stream takes a new one whenever it checks them again. */
    public RecordDecoder decoder(Exchange exchange) {
        return new RecordDecoder(this, exchange);
    }

    /** The resolver remembers permissions and latest versions, so a stream takes a new one from time to time. */
    public SchemaResolver resolver(Exchange exchange, String topic) {
        return new SchemaResolver(this, exchange, topic);
    }

    SchemaRegistry registry() {
        return registry.get();
    }

    <T> T convert(Conversion<T> conversion) throws InvalidPayloadException {
        conversions.acquireUninterruptibly();
        try {
            return conversion.run();
        } finally {
            conversions.release();
        }
    }
}
