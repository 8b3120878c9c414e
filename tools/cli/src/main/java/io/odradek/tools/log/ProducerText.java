package io.odradek.tools.log;

import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.log.partition.ProducerSnapshot;
import io.odradek.log.partition.ProducerSnapshot.Producer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Prints the producer state in a {@code .snapshot} file. */
final class ProducerText {
    private static final int BYTES_MAX = 64 << 20;

    private ProducerText() {}

    static void dump(Path file, PrintWriter out) throws IOException {
        ByteBuffer bytes = WholeFile.read(new NioDisk(), file, BYTES_MAX)
                .orElseThrow(() -> new IOException("the file was deleted before it could be read"));
        ProducerSnapshot.producers(bytes)
                .orElseThrow(() -> new IOException(
                        bytes.hasRemaining()
                                ? "the snapshot's checksum does not match; a node ignores it and"
                                        + " rebuilds the state from the log"
                                : "it is empty"))
                .forEach(producer -> out.println(line(producer)));
    }

    static String line(Producer producer) {
        String text =
                "producerId: %d producerEpoch: %d coordinatorEpoch: %d currentTxnFirstOffset: %s lastTimestamp: %d"
                        .formatted(
                                producer.producerId(),
                                producer.epoch(),
                                producer.coordinatorEpoch(),
                                producer.transactionStart() < 0
                                        ? OptionalLong.empty()
                                        : OptionalLong.of(producer.transactionStart()),
                                producer.timestamp());
        return producer.lastSequence() < 0
                ? text
                : text
                        + " firstSequence: %d lastSequence: %d lastOffset: %d offsetDelta: %d timestamp: %d"
                                .formatted(
                                        producer.firstSequence(),
                                        producer.lastSequence(),
                                        producer.lastOffset(),
                                        producer.lastOffsetDelta(),
                                        producer.timestamp());
    }
}
