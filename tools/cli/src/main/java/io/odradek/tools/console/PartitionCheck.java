package io.odradek.tools.console;

import io.odradek.tools.cli.CommandException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** Validates the console consumer's {@code --partition}. */
final class PartitionCheck {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private PartitionCheck() {}

    /** Fails if the topic exists but has no such partition. */
    static void requireExists(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
        List<PartitionInfo> infos = consumer.partitionsFor(partition.topic(), REQUEST_TIMEOUT);
        if (infos != null
                && !infos.isEmpty()
                && infos.stream().noneMatch(info -> info.partition() == partition.partition())) {
            throw new CommandException("Topic %s has the partitions 0 to %d; there is no partition %d"
                    .formatted(partition.topic(), infos.size() - 1, partition.partition()));
        }
    }
}
