package io.odradek.broker.remote.rebuild;

import io.odradek.broker.remote.RemoteLogs;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.remote.Block;
import io.odradek.log.remote.BlockInfo;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.RemoteLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads a remote log's batches in order, several blocks at a time. It bypasses the cache, where they would only evict
 * what consumers need. One read may be in flight; it completes on any thread.
 */
public final class BucketReader {
    private static final int BLOCKS_MAX = 16;

    /**
     * Consecutive batches of one object. There are none where compaction has removed them.
     *
     * @param epochs those of the whole object
     */
    public record Chunk(List<ByteBuffer> batches, List<EpochStart> epochs, long nextOffset) {

        public int sizeInBytes() {
            return batches.stream().mapToInt(ByteBuffer::remaining).sum();
        }

        /** A copy of all batches in one buffer. */
        public ByteBuffer joined() {
            ByteBuffer all = ByteBuffer.allocate(sizeInBytes());
            batches.forEach(buffer -> all.put(buffer.duplicate()));
            return all.flip();
        }
    }

    private final TierServices services;
    private final PartitionKey key;
    private volatile @Nullable Footer current;

    public BucketReader(TierServices services, PartitionKey key) {
        this.services = services;
        this.key = key;
    }

    /**
     * Reads from the batch that holds {@code offset}, which must be below the remote end: at least one block, and more
     * within {@code maxBytes}.
     */
    public CompletableFuture<Chunk> read(RemoteLogHead head, long offset, int maxBytes) {
        RemoteLog remote = RemoteLogs.direct(services, key, head);
        @Nullable Footer previous = current;
        // After a failure the object is looked up again, because it may have been replaced.
        current = null;
        CompletableFuture<Footer> footer = previous != null
                        && previous.object().baseOffset() <= offset
                        && offset < previous.object().endOffset()
                ? CompletableFuture.completedFuture(previous)
                : remote.objectAt(offset)
                        .thenCompose(object -> remote.footer(object.orElseThrow(() -> new ObjectStoreException(
                                ObjectStoreException.Kind.NOT_FOUND, "No object holds offset " + offset))));
        return footer.thenCompose(found -> readBlocks(remote, found, offset, maxBytes));
    }

    private CompletableFuture<Chunk> readBlocks(RemoteLog remote, Footer footer, long offset, int maxBytes) {
        List<BlockInfo> all = footer.blocks();
        List<CompletableFuture<Block>> blocks = new ArrayList<>();
        int index = footer.blockIndex(offset);
        for (long bytes = 0; index < all.size() && blocks.size() < BLOCKS_MAX; index++) {
            bytes += all.get(index).size();
            if (bytes > maxBytes && !blocks.isEmpty()) {
                break;
            }
            blocks.add(remote.source().block(footer, index));
        }
        long next = index < all.size()
                ? all.get(index).baseOffset()
                : footer.object().endOffset();
        return Futures.all(blocks).thenApply(read -> {
            current = footer;
            return new Chunk(read.stream().map(block -> from(block, offset)).toList(), footer.epochs(), next);
        });
    }

    private static ByteBuffer from(Block block, long offset) {
        var cursor = new BatchCursor(block.batches());
        int skipped = 0;
        while (cursor.next() && cursor.view().nextOffset() <= offset) {
            skipped = cursor.position();
        }
        return block.batches().position(skipped).slice();
    }
}
