package io.odradek.log.remote.rewrite;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.Block;
import io.odradek.log.remote.BlockInfo;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteProducers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A whole object in memory, verified. */
record LoadedObject(Footer footer, List<ByteBuffer> blocks, RemoteProducers producers) {

    /** Reads it with one GET, past any cache, and verifies it on the log's executor. */
    static CompletableFuture<LoadedObject> load(ObjectStore store, RemoteLog log, ObjectEntry object) {
        return store.get(object.key(), 0, Math.toIntExact(object.size()))
                .thenApplyAsync(bytes -> decode(log, object, bytes.slice()), log.executor());
    }

    private static LoadedObject decode(RemoteLog log, ObjectEntry object, ByteBuffer bytes) {
        if (bytes.limit() != object.size()) {
            throw corrupt(object, "it is truncated");
        }
        Footer footer = Footer.decode(object, bytes.slice((int) object.footerPosition(), object.footerSize()));
        if (!footer.partition().equals(log.partition())) {
            throw corrupt(object, "it belongs to " + footer.partition());
        }
        List<ByteBuffer> blocks = new ArrayList<>();
        for (BlockInfo block : footer.blocks()) {
            blocks.add(Block.decode(footer, blocks.size(), bytes.slice(block.position(), block.size()))
                    .batches());
        }
        ByteBuffer producers = bytes.slice((int) object.producersPosition(), object.producersSize());
        return new LoadedObject(footer, blocks, RemoteProducers.decode(footer, producers));
    }

    private static ObjectStoreException corrupt(ObjectEntry object, String problem) {
        return new ObjectStoreException(ObjectStoreException.Kind.CORRUPT, object.key() + " is corrupt: " + problem);
    }

    ObjectEntry entry() {
        return footer.object();
    }

    /** A copy of all batches, which does not keep the rest of the object in memory. */
    ByteBuffer copyBatches() {
        ByteBuffer copy = ByteBuffer.allocate((int) entry().summary().bytes());
        blocks.forEach(block -> copy.put(block.duplicate()));
        return copy.flip();
    }
}
