package io.odradek.tools.log;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.BlockInfo;
import io.odradek.log.remote.Footer;
import io.odradek.log.remote.ManifestNode;
import io.odradek.log.remote.ManifestPage;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.ObjectEntry;
import io.odradek.log.remote.RangeSummary;
import io.odradek.log.remote.RemoteProducers;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Prints and verifies a file of tiered storage that was downloaded from the bucket. */
record RemoteObjectDump(SegmentDump segments, PrintWriter out, DumpProblems problems) {
    static final String DATA = ".data";
    static final String ROOT = ".root";
    static final String PAGE = ".page";

    /** A footer ends with its size and its checksum. */
    private static final int TRAILER_BYTES = 2 * Integer.BYTES;

    private static final int CHUNK_BYTES = 1 << 20;

    /** Prints the footer, and then the batches as for a segment. */
    void object(Path path) throws IOException {
        Footer footer;
        try (FileChannel file = FileChannel.open(path)) {
            footer = footer(path, file);
            print(footer);
            for (BlockInfo block : footer.blocks()) {
                if (crc(file, block) != block.crc()) {
                    problems.reportUnreadable(
                            path, "the block at position %d has an invalid CRC".formatted(block.position()));
                }
            }
            ObjectEntry object = footer.object();
            RemoteProducers.decode(footer, read(file, object.producersPosition(), object.producersSize()))
                    .openTransactions()
                    .forEach(open -> out.printf(
                            "open transaction producerId: %d firstOffset: %d aborts: %b%n",
                            open.producerId(), open.firstOffset(), open.aborts()));
        } catch (ObjectStoreException e) {
            throw new IOException(e.getMessage(), e);
        }
        segments.dumpBatches(path, footer.object().summary().bytes());
    }

    private static Footer footer(Path path, FileChannel file) throws IOException {
        long size = file.size();
        int footerSize = size < TRAILER_BYTES
                ? 0
                : read(file, size - TRAILER_BYTES, Integer.BYTES).getInt();
        if (footerSize <= 0 || footerSize > Math.min(size, ObjectEntry.MAX_SECTION_BYTES)) {
            throw new IOException("it has no footer; it is truncated, or not an object of tiered storage");
        }
        Footer footer = Footer.describe(String.valueOf(path.getFileName()), read(file, size - footerSize, footerSize));
        if (footer.object().size() != size) {
            throw new IOException("it has %d bytes, but its footer describes %d"
                    .formatted(size, footer.object().size()));
        }
        return footer;
    }

    private void print(Footer footer) {
        out.printf(
                "Object topicId: %s partition: %d %s%n",
                KafkaUuid.print(footer.partition().topicId()),
                footer.partition().partition(),
                text(footer.object().summary()));
        footer.blocks()
                .forEach(block -> out.printf(
                        "block position: %d size: %d firstOffset: %d endOffset: %d%n",
                        block.position(), block.size(), block.baseOffset(), block.endOffset()));
        footer.epochs()
                .forEach(epoch -> out.printf("leaderEpoch: %d startOffset: %d%n", epoch.epoch(), epoch.startOffset()));
        footer.aborted()
                .forEach(aborted -> out.printf(
                        "aborted producerId: %d firstOffset: %d lastOffset: %d lastStableOffset: %d%n",
                        aborted.producerId(), aborted.firstOffset(), aborted.lastOffset(), aborted.lastStableOffset()));
    }

    /** Prints the objects and lower pages that a root or page lists. */
    void manifest(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            if (file.size() > ManifestRef.MAX_BYTES) {
                throw new IOException("it is too large for a manifest");
            }
            ByteBuffer bytes = read(file, 0, (int) file.size());
            ManifestRef ref = ManifestPage.describe(String.valueOf(path.getFileName()), bytes);
            out.printf("Manifest objects: %d %s%n", ref.objectCount(), text(ref.summary()));
            for (ManifestNode node : ManifestPage.decode(ref, bytes).nodes()) {
                out.printf(
                        "%s key: %s %s%n",
                        node instanceof ObjectEntry ? "object" : "page", node.key(), text(node.summary()));
            }
        } catch (ObjectStoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String text(RangeSummary range) {
        return "firstOffset: %d endOffset: %d endEpoch: %d bytes: %d maxTimestamp: %d uploadTime: %d"
                .formatted(
                        range.baseOffset(),
                        range.endOffset(),
                        range.endEpoch(),
                        range.bytes(),
                        range.maxTimestamp(),
                        range.uploadedMs());
    }

    private static int crc(FileChannel file, BlockInfo block) throws IOException {
        var crc = new CRC32C();
        for (int done = 0; done < block.size(); done += CHUNK_BYTES) {
            crc.update(read(file, (long) block.position() + done, Math.min(CHUNK_BYTES, block.size() - done)));
        }
        return (int) crc.getValue();
    }

    private static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new IOException("the file was truncated while it was read");
            }
        }
        return bytes.flip();
    }
}
