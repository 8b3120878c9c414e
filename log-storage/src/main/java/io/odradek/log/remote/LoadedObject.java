package io.odradek.log.remote;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.batch.BatchCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A whole object in memory, verified. */
public record LoadedObject(Footer footer, List<ByteBuffer> blocks, RemoteProducers producers) {

    /** Reads it with one GET, past any cache, and verifies it on the log's executor. */
    public static CompletableFuture<LoadedObject> load(ObjectStore store, RemoteLog log, ObjectEntry object) {
        return store.get(object.key(), 0, Math.toIntExact(object.size()))
                .thenApplyAsync(bytes -> decode(log, object, bytes.slice()), log.executor());
    }

    static LoadedObject decode(RemoteLog log, ObjectEntry object, ByteBuffer bytes) {
        if (bytes.limit() != object.size()) {
            throw Frame.corrupt(object.key(), "it is truncated");
        }
        Footer footer = Footer.decode(object, bytes.slice((int) object.footerPosition(), object.footerSize()));
        if (!footer.partition().equals(log.partition())) {
            throw Frame.corrupt(object.key(), "it belongs to " + footer.partition());
        }
        List<ByteBuffer> blocks = new ArrayList<>();
        for (BlockInfo block : footer.blocks()) {
            blocks.add(Block.decode(footer, blocks.size(), bytes.slice(block.position(), block.size()))
                    .batches());
        }
        ByteBuffer producers = bytes.slice((int) object.producersPosition(), object.producersSize());
        return new LoadedObject(footer, blocks, RemoteProducers.decode(footer, producers));
    }

    public ObjectEntry entry() {
        return footer.object();
    }

    /** The batches that end above {@code from} and at or below {@code to}. */
    List<ByteBuffer> batchesWithin(long from, long to) {
        List<ByteBuffer> within = new ArrayList<>();
        for (ByteBuffer block : blocks) {
            var cursor = new BatchCursor(block.slice());
            int start = 0;
            int end = 0;
            while (cursor.next() && cursor.view().nextOffset() <= to) {
                end += cursor.view().sizeInBytes();
                start = cursor.view().nextOffset() <= from ? end : start;
            }
            within.add(block.slice().slice(start, end - start));
        }
        return within;
    }

    /** A copy of all batches, which does not keep the rest of the object in memory. */
    public ByteBuffer copyBatches() {
        ByteBuffer copy = ByteBuffer.allocate((int) entry().summary().bytes());
        blocks.forEach(block -> copy.put(block.duplicate()));
        return copy.flip();
    }
}
