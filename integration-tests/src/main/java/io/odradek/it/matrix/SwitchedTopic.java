package io.odradek.it.matrix;

import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.ProducerReset;
import io.odradek.log.batch.RecordBatchView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A topic as a stopped mirror can leave it, with a {@link ProducerReset} at the start, in the middle or at the end of a
 * partition, and with the offsets that a failover can skip. No client can write one, so the segments are put where the brokers adopt them when they create the topic.
 */
final class SwitchedTopic {
    static final String NAME = "cross-switched";

    /** The batches of each partition: R is a reset, G has unused offsets, and d has one record. */
    private static final List<String> LAYOUTS = List.of("RddG", "ddRRdGd", "ddR");

    private static final int UNUSED_OFFSETS = 1_000_000_000;

    private SwitchedTopic() {}

    /** Returns the values of each partition. */
    static List<List<String>> create(ProcessCluster cluster) throws InterruptedException, ExecutionException {
        long nowMs = System.currentTimeMillis();
        List<List<String>> values = new ArrayList<>();
        for (int partition = 0; partition < LAYOUTS.size(); partition++) {
            String layout = LAYOUTS.get(partition);
            List<ByteBuffer> batches = new ArrayList<>();
            values.add(new ArrayList<>());
            long offset = 0;
            for (int i = 0; i < layout.length(); i++, offset++) {
                if (layout.charAt(i) == 'R') {
                    batches.add(ProducerReset.batch(offset, nowMs));
                } else if (layout.charAt(i) == 'G') {
                    batches.add(BatchBuilder.empty(offset, UNUSED_OFFSETS));
                    offset += UNUSED_OFFSETS - 1;
                } else {
                    String value = "switched/" + partition + "/" + offset;
                    values.getLast().add(value);
                    batches.add(new BatchBuilder()
                            .baseOffset(offset)
                            .add(nowMs, null, StandardCharsets.UTF_8.encode(value))
                            .build());
                }
                new RecordBatchView().wrap(batches.getLast(), 0).setLeaderEpoch(0);
            }
            for (NodeProcess broker : cluster.brokers()) {
                writeSegment(broker.config().dataDir().resolve(NAME + "-" + partition), batches);
            }
        }
        cluster.createTopic(NAME, LAYOUTS.size(), cluster.brokers().size(), Map.of());
        return values;
    }

    private static void writeSegment(Path directory, List<ByteBuffer> batches) {
        try (FileChannel segment = FileChannel.open(
                Files.createDirectory(directory).resolve("%020d.log".formatted(0)),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE)) {
            for (ByteBuffer batch : batches) {
                segment.write(batch.duplicate());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
