package io.odradek.tools.transactions;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Tool;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * The {@code abort} subcommand of {@code kafka-transactions}: writes an abort marker for a hanging transaction to one
 * partition.
 */
@Command(
        name = "abort",
        description = "Abort a hanging transaction on one partition, regardless of its coordinator's state."
                + " Identify it by --start-offset, as find-hanging shows it; brokers before Kafka 3.0 need"
                + " --producer-id, --producer-epoch and --coordinator-epoch.")
final class AbortCommand extends Tool {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // Injected before call().
    private TransactionsCommand parent;

    @Option(names = "--topic", required = true, paramLabel = "<topic>", description = "Required.")
    @SuppressWarnings("NullAway.Init") // Required.
    private String topic;

    @Option(names = "--partition", required = true, paramLabel = "<number>", description = "Required.")
    private int partition;

    @Option(
            names = "--start-offset",
            paramLabel = "<offset>",
            description = "The offset of the transaction's first record.")
    private @Nullable Long startOffset;

    @Option(names = "--producer-id", paramLabel = "<id>", description = "The producer id.")
    private @Nullable Long producerId;

    @Option(names = "--producer-epoch", paramLabel = "<epoch>", description = "The producer's epoch.")
    private @Nullable Short producerEpoch;

    @Option(names = "--coordinator-epoch", paramLabel = "<epoch>", description = "The coordinator's epoch.")
    private @Nullable Integer coordinatorEpoch;

    @Override
    public Integer call() throws InterruptedException {
        TopicPartition topicPartition = new TopicPartition(topic, partition);
        if (startOffset != null) {
            try (TransactionClient client = parent.connect()) {
                client.abort(startingAt(startOffset, topicPartition, client.producers(topicPartition, null)));
            }
        } else {
            AbortTransactionSpec named = named(topicPartition);
            try (TransactionClient client = parent.connect()) {
                client.requirePartition(topicPartition, null);
                client.abort(named);
            }
        }
        return 0;
    }

    private AbortTransactionSpec named(TopicPartition topicPartition) {
        if (producerId == null) {
            throw usage(
                    "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)");
        }
        if (producerEpoch == null) {
            throw usage("Missing required argument --producer-epoch");
        }
        if (coordinatorEpoch == null) {
            throw usage("Missing required argument --coordinator-epoch");
        }
        return new AbortTransactionSpec(topicPartition, producerId, producerEpoch, coordinatorEpoch);
    }

    /** The transaction that one of {@code producers} began at {@code offset}. Pure. */
    static AbortTransactionSpec startingAt(long offset, TopicPartition topicPartition, List<ProducerState> producers) {
        ProducerState producer = producers.stream()
                .filter(each -> each.currentTransactionStartOffset().equals(OptionalLong.of(offset)))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "Could not find any open transactions starting at offset %d on partition %s"
                                .formatted(offset, topicPartition)));
        // Without a coordinator epoch, no marker has been written for this producer yet, so the lowest epoch is
        // accepted.
        return new AbortTransactionSpec(
                topicPartition,
                producer.producerId(),
                (short) producer.producerEpoch(),
                producer.coordinatorEpoch().orElse(0));
    }
}
