package io.odradek.log.remote;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The index at the end of an object, with everything that a reader needs besides the blocks. Immutable.
 *
 * @param epochs the leader epochs of the object's range; the first may have begun earlier than it says
 * @param aborted the aborted transactions that overlap the range, in the order of their markers
 */
public record Footer(
        ObjectEntry object,
        RemotePartition partition,
        List<BlockInfo> blocks,
        List<EpochStart> epochs,
        List<AbortedTransaction> aborted,
        int producersCrc) {

    /** The limit for a block, and so for a batch. */
    public static final int MAX_BLOCK_BYTES = 1 << 30;

    private static final int MAGIC = 0x4f445246; // ODRF
    private static final int FIXED_BYTES = 16 + 4 + RangeSummary.BYTES + 4 + 4 + 3 * 4;
    private static final int EPOCH_BYTES = 4 + 8;
    private static final int ABORTED_BYTES = 4 * 8;

    public Footer {
        blocks = List.copyOf(blocks);
        epochs = List.copyOf(epochs);
        aborted = List.copyOf(aborted);
        requireValidBlocks(object, blocks);
        requireValidEpochs(object, epochs);
    }

    /** Verifies that {@code bytes} are exactly the footer that {@code object} describes. */
    public static Footer decode(ObjectEntry object, ByteBuffer bytes) {
        Footer footer = describe(object.key(), bytes);
        if (!footer.object.equals(object)) {
            throw Frame.corrupt(object.key(), "it is not the object that the manifest describes");
        }
        return footer;
    }

    /** Verifies a footer for which no manifest is at hand. */
    public static Footer describe(String key, ByteBuffer bytes) {
        return Frame.parse(key, MAGIC, bytes, in -> {
            var partition = new RemotePartition(new UUID(in.getLong(), in.getLong()), in.getInt());
            var object = new ObjectEntry(
                    key, RangeSummary.readFrom(in), in.getInt(), bytes.remaining(), Frame.storedCrc(bytes));
            int producersCrc = in.getInt();
            List<BlockInfo> blocks = new ArrayList<>();
            for (int left = Frame.count(in, BlockInfo.BYTES); left > 0; left--) {
                blocks.add(BlockInfo.readFrom(in));
            }
            List<EpochStart> epochs = new ArrayList<>();
            for (int left = Frame.count(in, EPOCH_BYTES); left > 0; left--) {
                epochs.add(new EpochStart(in.getInt(), in.getLong()));
            }
            List<AbortedTransaction> aborted = new ArrayList<>();
            for (int left = Frame.count(in, ABORTED_BYTES); left > 0; left--) {
                aborted.add(new AbortedTransaction(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
            }
            return new Footer(object, partition, blocks, epochs, aborted, producersCrc);
        });
    }

    static ByteBuffer encode(
            RemotePartition partition,
            RangeSummary summary,
            ByteBuffer producers,
            List<BlockInfo> blocks,
            List<EpochStart> epochs,
            List<AbortedTransaction> aborted) {
        ByteBuffer out = Frame.begin(
                MAGIC,
                FIXED_BYTES
                        + (long) blocks.size() * BlockInfo.BYTES
                        + (long) epochs.size() * EPOCH_BYTES
                        + (long) aborted.size() * ABORTED_BYTES);
        UUID topicId = partition.topicId();
        out.putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits());
        summary.writeTo(out.putInt(partition.partition()));
        out.putInt(producers.remaining()).putInt(Frame.crc(producers));
        out.putInt(blocks.size());
        blocks.forEach(block -> block.writeTo(out));
        out.putInt(epochs.size());
        epochs.forEach(epoch -> out.putInt(epoch.epoch()).putLong(epoch.startOffset()));
        out.putInt(aborted.size());
        for (AbortedTransaction transaction : aborted) {
            out.putLong(transaction.producerId()).putLong(transaction.firstOffset());
            out.putLong(transaction.lastOffset()).putLong(transaction.lastStableOffset());
        }
        return Frame.finish(out);
    }

    /** The index of the first block that ends after {@code offset}; the number of blocks if there is none. */
    public int blockIndex(long offset) {
        return Search.first(blocks.size(), i -> blocks.get(i).endOffset() > offset);
    }

    /** The aborted transactions that have records from {@code from} up to {@code to}, within this object's range. */
    public List<AbortedTransaction> aborted(long from, long to) {
        int first = Search.first(aborted.size(), i -> aborted.get(i).lastOffset() >= from);
        return aborted.subList(first, aborted.size()).stream()
                .filter(transaction -> transaction.firstOffset() < to)
                .toList();
    }

    /** The leader epoch that wrote {@code offset}, or -1. */
    public int epochAt(long offset) {
        int later = Search.first(epochs.size(), i -> epochs.get(i).startOffset() > offset);
        return later == 0 ? BatchFormat.NO_LEADER_EPOCH : epochs.get(later - 1).epoch();
    }

    /** An estimate, for a cache's budget. */
    public long heapBytes() {
        return 512 + 64L * (blocks.size() + epochs.size() + aborted.size());
    }

    private static void requireValidBlocks(ObjectEntry object, List<BlockInfo> blocks) {
        long position = 0;
        long offset = object.baseOffset();
        for (BlockInfo block : blocks) {
            Frame.require(
                    block.position() == position
                            && block.size() >= BatchFormat.RECORDS
                            && block.size() <= MAX_BLOCK_BYTES,
                    "a block has an invalid position or size");
            // The first batch may begin below the range, if the log start offset was inside it.
            Frame.require(
                    block.baseOffset() >= (position == 0 ? 0 : offset)
                            && block.endOffset() > Math.max(offset, block.baseOffset())
                            && block.endOffset() <= object.endOffset(),
                    "a block's offsets are out of order or outside the object");
            position += block.size();
            offset = block.endOffset();
        }
        Frame.require(position == object.summary().bytes(), "the blocks do not add up to the object's size");
    }

    private static void requireValidEpochs(ObjectEntry object, List<EpochStart> epochs) {
        var previous = new EpochStart(BatchFormat.NO_LEADER_EPOCH, object.baseOffset() - 1);
        for (EpochStart epoch : epochs) {
            Frame.require(
                    epoch.epoch() > previous.epoch()
                            && epoch.startOffset() > previous.startOffset()
                            && epoch.startOffset() < object.endOffset(),
                    "the leader epochs are out of order or outside the object");
            previous = epoch;
        }
        Frame.require(previous.epoch() == object.summary().endEpoch(), "the last leader epoch is not the end epoch");
    }
}
