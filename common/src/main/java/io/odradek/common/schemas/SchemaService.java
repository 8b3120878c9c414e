package io.odradek.common.schemas;

import io.odradek.common.http.ClientIdentities;
import io.odradek.common.http.HttpListenerSettings;
import io.odradek.common.http.TableCatalog;
import io.odradek.common.schemas.validation.RecordValidator;
import java.io.IOException;

/**
 * The schema modules of one broker: the registry, the validator and the HTTP listeners. Each part starts when it is
 * first needed. Thread-safe. Every method but {@link #status} may block, and must not be called on an event loop.
 */
public interface SchemaService extends AutoCloseable {
    /**
     * The implementation in {@code libs/schemas}. Its constructor takes the {@link SchemaServiceSettings} and a supplier
     * of the {@link SchemaLog}, which it calls once, when the registry starts.
     */
    String IMPLEMENTATION = "io.odradek.http.service.DefaultSchemaService";

    /** Opens the registry's REST API and returns its port. It does not wait for {@code _schemas} to load. */
    int serveRegistry(HttpListenerSettings listener) throws IOException;

    /** Opens the REST proxy and returns its port. */
    int serveRecords(HttpListenerSettings listener, ClientIdentities identities) throws IOException;

    /** Opens the REST API of the embedded Iceberg catalog and returns its port. It does not start the registry. */
    int serveCatalog(HttpListenerSettings listener, TableCatalog catalog) throws IOException;

    /** Starts the registry if necessary, without waiting for it to load. */
    RecordValidator validator();

    SchemaServiceStatus status();

    /** Closes the listeners and the proxy's clients. Records are still validated afterwards. */
    void closeListeners();

    @Override
    void close();
}
