package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A complete object in memory. Immutable; the buffers must not be modified. */
public record EncodedObject(Footer footer, RemoteProducers producers, List<ByteBuffer> content) {

    public ObjectEntry entry() {
        return footer.object();
    }

    /** Stores the object with one PUT, which may be retried. */
    public CompletableFuture<ObjectEntry> put(ObjectStore store) {
        ObjectEntry entry = entry();
        return store.put(entry.key(), content).thenApply(_ -> entry);
    }
}
