package io.odradek.benchmarks.micro;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.pcollections.TreePVector;

/** Measures a leader change of one partition: building the next metadata image and its delta. */
@State(Scope.Thread)
public class ImageBenchmark {
    private static final int PER_TOPIC = 100;
    private static final List<Integer> REPLICAS = List.of(1, 2, 3);

    /** The total over all topics. */
    @Param({"100", "100000"})
    public int partitions;

    private final SplittableRandom random = new SplittableRandom(1);
    private ClusterImage image = ClusterImage.EMPTY;

    @Setup
    public void create() {
        var builder = new ImageBuilder(ClusterImage.EMPTY);
        for (int t = 0; t < partitions / PER_TOPIC; t++) {
            List<PartitionImage> created = IntStream.range(0, PER_TOPIC)
                    .mapToObj(ImageBenchmark::partition)
                    .toList();
            builder.replay(ImageRecords.topic(new TopicImage(new UUID(t, 1), "topic-" + t, TreePVector.from(created))));
        }
        image = builder.build(1, 1);
    }

    private static PartitionImage partition(int number) {
        List<Integer> none = List.of();
        return new PartitionImage(number, REPLICAS, REPLICAS, none, none, none, none, 1, 0, 0, false);
    }

    @Benchmark
    public ImageDelta change() {
        MetadataRecord record = MetadataRecord.newBuilder()
                .setPartitionChange(PartitionChangeRecord.newBuilder()
                        .setTopicId(Uuids.toProto(new UUID(random.nextInt(partitions / PER_TOPIC), 1)))
                        .setPartition(random.nextInt(PER_TOPIC))
                        .setLeader(1 + random.nextInt(3)))
                .build();
        var builder = new ImageBuilder(image).replay(record);
        ClusterImage next = builder.build(image.offset() + 1, 1);
        image = next;
        return builder.delta(next);
    }
}
