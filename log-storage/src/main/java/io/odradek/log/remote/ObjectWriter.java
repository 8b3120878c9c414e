package io.odradek.log.remote;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordStream;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/** Builds one object from batches, without copying them. CPU-intensive, so use it on an I/O thread. Not thread-safe. */
public final class ObjectWriter {

    /**
     * @param blockBytes the maximum size of a block; a larger batch is a block by itself
     * @param thorough false to assume that an object has no {@code delivery.time} header if its first MiB has none,
     *     which saves decompressing the rest
     */
    public record Options(int blockBytes, boolean thorough) {
        public static final Options DEFAULT = new Options(1 << 20, true);
    }

    private static final int SAMPLE_BYTES = 1 << 20;
    private static final int SAMPLE_DECOMPRESSED_BYTES = 16 << 20;

    // An object's scan decompresses at most this much, plus this multiple of its size. A broker encodes one object at a
    // time, and a few KiB can expand to 64 MiB.
    private static final long SCAN_BASE_BYTES = 256 << 20;
    private static final long SCAN_EXPANSION_MAX = 256;

    private final RemotePartition partition;
    private final long baseOffset;
    private final Options options;
    private final List<ByteBuffer> content = new ArrayList<>();
    private final List<BlockInfo> blocks = new ArrayList<>();
    private final Map<Long, NavigableSet<Long>> markersByProducer = new HashMap<>();
    private final CRC32C blockCrc = new CRC32C();
    private int size;
    private long nextOffset;
    private long scannedBytes;
    private long retentionTimestamp = BatchFormat.NO_TIMESTAMP;
    private long deliveryTimestamp = DeliveryHeader.NONE;
    private long deleteHorizonMs = RangeSummary.NO_DELETE_HORIZON;

    /** @param baseOffset where the object's range begins; its first batch may begin later, or hold this offset */
    public ObjectWriter(RemotePartition partition, long baseOffset, Options options) {
        this.partition = partition;
        this.baseOffset = baseOffset;
        this.options = options;
        this.nextOffset = baseOffset;
    }

    /**
     * Verifies and adds complete batches. The buffer's content must not change afterwards. After an
     * {@link InvalidBatchException} the writer is unusable.
     */
    public ObjectWriter add(ByteBuffer batches) {
        Frame.require(batches.remaining() <= ObjectEntry.MAX_DATA_BYTES - size, "the object is too large");
        var cursor = new BatchCursor(batches.slice());
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            if (!Block.isValid(batch, size == 0 ? 0 : nextOffset) || batch.nextOffset() <= nextOffset) {
                throw new InvalidBatchException(nextOffset);
            }
            addToBlock(batch);
            summarize(batch);
            size += batch.sizeInBytes();
            nextOffset = batch.nextOffset();
        }
        if (cursor.remaining() > 0) {
            throw new InvalidBatchException(nextOffset);
        }
        content.add(batches.slice());
        return this;
    }

    /** The size of the batches so far. */
    public int sizeInBytes() {
        return size;
    }

    /** The offset after the last batch; the base offset if there is none. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The batches so far, for {@link RemoteProducers#after}. */
    public List<ByteBuffer> batches() {
        return content.stream().map(ByteBuffer::duplicate).toList();
    }

    /**
     * Completes the object. The two lists may be those of several adjacent objects, concatenated: what lies outside the
     * range is removed, and repetitions are merged.
     *
     * @param endOffset where the range ends: above the base offset, and at least {@link #nextOffset}
     * @param producers the state at {@code endOffset}
     * @param uploadedMs the current time; when rewriting objects, the latest {@link RangeSummary#uploadedMs} of them
     */
    public EncodedObject finish(
            KeyAllocator keys,
            long endOffset,
            List<EpochStart> epochs,
            List<AbortedTransaction> aborted,
            RemoteProducers producers,
            long uploadedMs) {
        List<EpochStart> ownEpochs = epochsWithin(epochs, endOffset);
        List<AbortedTransaction> ownAborted = abortedWithin(aborted, endOffset);
        var summary = new RangeSummary(
                baseOffset,
                endOffset,
                ownEpochs.isEmpty()
                        ? BatchFormat.NO_LEADER_EPOCH
                        : ownEpochs.getLast().epoch(),
                size,
                1,
                blocks.stream().mapToLong(BlockInfo::maxTimestamp).max().orElse(BatchFormat.NO_TIMESTAMP),
                retentionTimestamp < 0 ? uploadedMs : retentionTimestamp,
                deliveryTimestamp,
                uploadedMs,
                deleteHorizonMs);
        ByteBuffer state = producers.encode();
        ByteBuffer footer = Footer.encode(partition, summary, state, blocks, ownEpochs, ownAborted);
        var entry = new ObjectEntry(
                keys.next(baseOffset, RemoteKey.Kind.DATA),
                summary,
                state.remaining(),
                footer.remaining(),
                Frame.storedCrc(footer));
        List<ByteBuffer> all = new ArrayList<>(content);
        all.add(state);
        all.add(footer);
        return new EncodedObject(
                new Footer(entry, partition, blocks, ownEpochs, ownAborted, Frame.crc(state)),
                producers,
                List.copyOf(all));
    }

    private void addToBlock(RecordBatchView batch) {
        BlockInfo block;
        if (!blocks.isEmpty()
                && batch.sizeInBytes() <= options.blockBytes - blocks.getLast().size()) {
            block = blocks.removeLast();
        } else {
            block = new BlockInfo(size, 0, batch.baseOffset(), 0, BatchFormat.NO_TIMESTAMP, false, false, 0);
            blockCrc.reset();
        }
        blockCrc.update(batch.slice());
        boolean hasRecords = ReadMode.RECORDS.accepts(batch);
        blocks.add(new BlockInfo(
                block.position(),
                block.size() + batch.sizeInBytes(),
                block.baseOffset(),
                batch.nextOffset(),
                Math.max(block.maxTimestamp(), hasRecords ? batch.maxTimestamp() : BatchFormat.NO_TIMESTAMP),
                block.hasRecords() || hasRecords,
                block.hasMessages() || ReadMode.MESSAGES.accepts(batch),
                (int) blockCrc.getValue()));
    }

    private void summarize(RecordBatchView batch) {
        retentionTimestamp = Math.max(retentionTimestamp, batch.maxTimestamp());
        if (batch.hasDeleteHorizon() && batch.recordCount() > 0) {
            deleteHorizonMs = Math.min(deleteHorizonMs, batch.deleteHorizonMs());
        }
        if (batch.isControl()) {
            markersByProducer
                    .computeIfAbsent(batch.producerId(), _ -> new TreeSet<>())
                    .add(batch.baseOffset());
        } else if (options.thorough || isSampling() || deliveryTimestamp != DeliveryHeader.NONE) {
            scanDeliveryTimes(batch);
        }
    }

    private boolean isSampling() {
        return size < SAMPLE_BYTES && scannedBytes < SAMPLE_DECOMPRESSED_BYTES;
    }

    private void scanDeliveryTimes(RecordBatchView batch) {
        if (scannedBytes > SCAN_BASE_BYTES + SCAN_EXPANSION_MAX * size) {
            // The records that are not read may be due as late as the topic allows.
            deliveryTimestamp = Long.MAX_VALUE;
        }
        if (deliveryTimestamp == Long.MAX_VALUE) {
            return;
        }
        try (var records = new RecordStream(batch)) {
            deliveryTimestamp = Math.max(deliveryTimestamp, records.readLatestDeliveryTimeMs());
            scannedBytes += records.decodedBytes();
        }
    }

    private List<EpochStart> epochsWithin(List<EpochStart> epochs, long endOffset) {
        List<EpochStart> within = new ArrayList<>();
        for (EpochStart epoch : epochs) {
            if (epoch.startOffset() <= baseOffset) {
                within.clear();
            }
            int latest = within.isEmpty()
                    ? BatchFormat.NO_LEADER_EPOCH
                    : within.getLast().epoch();
            if (epoch.startOffset() < endOffset && epoch.epoch() > latest) {
                within.add(new EpochStart(epoch.epoch(), Math.max(baseOffset, epoch.startOffset())));
            }
        }
        return within;
    }

    /**
     * A transaction ends at its producer's next marker. That is earlier than an older footer says if an unclean election
     * lost the original marker, and the entry would otherwise hide the producer's later records.
     */
    private List<AbortedTransaction> abortedWithin(List<AbortedTransaction> aborted, long endOffset) {
        Map<AbortedTransaction, AbortedTransaction> byMarker =
                new TreeMap<>(Comparator.comparingLong(AbortedTransaction::lastOffset)
                        .thenComparingLong(AbortedTransaction::producerId));
        for (AbortedTransaction listed : aborted) {
            NavigableSet<Long> markers = markersByProducer.get(listed.producerId());
            Long marker = markers == null ? null : markers.higher(listed.firstOffset());
            long last = marker == null ? listed.lastOffset() : Math.min(marker, listed.lastOffset());
            if (last >= baseOffset && listed.firstOffset() < endOffset) {
                var own = new AbortedTransaction(
                        listed.producerId(), listed.firstOffset(), last, Math.min(listed.lastStableOffset(), last + 1));
                byMarker.merge(own, own, (one, other) -> one.firstOffset() <= other.firstOffset() ? one : other);
            }
        }
        return List.copyOf(byMarker.values());
    }
}
