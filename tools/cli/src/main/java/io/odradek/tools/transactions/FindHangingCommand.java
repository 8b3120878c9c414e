package io.odradek.tools.transactions;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.Tool;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * The {@code find-hanging} subcommand of {@code kafka-transactions}: finds open transactions that no coordinator will
 * complete.
 */
@Command(
        name = "find-hanging",
        description = "Find transactions that no coordinator will complete. They block consumers with"
                + " isolation.level=read_committed.")
final class FindHangingCommand extends Tool {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // Injected before call().
    private TransactionsCommand parent;

    @Option(
            names = "--broker-id",
            paramLabel = "<id>",
            description = "Query this broker's replicas instead of the leaders.")
    private @Nullable Integer brokerId;

    @Option(
            names = "--max-transaction-timeout",
            paramLabel = "<minutes>",
            description = "The brokers' transaction.max.timeout.ms, in minutes (default: 15). Transactions with"
                    + " a more recent record are skipped.")
    private int timeoutMinutes = 15;

    @Option(names = "--topic", paramLabel = "<topic>", description = "Only this topic.")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "<number>", description = "Only this partition of --topic.")
    private @Nullable Integer partition;

    @Override
    public Integer call() throws InterruptedException {
        require(
                topic != null || brokerId != null,
                "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search");
        require(partition == null || topic != null, "The --partition argument requires --topic to be provided");
        try (TransactionClient client = parent.connect()) {
            SearchScope scope = scope(client);
            long nowMs = System.currentTimeMillis();
            List<OpenTransaction> open =
                    OpenTransaction.olderThan(timeoutMinutes, client.producers(scope.partitions(), brokerId), nowMs);
            var known = client.ofProducers(
                    open.stream().map(found -> found.producer().producerId()).collect(Collectors.toSet()));
            List<List<String>> rows = open.stream()
                    .filter(found -> found.hangs(known))
                    .map(found -> TransactionText.hanging(found, nowMs))
                    .toList();
            TablePrinter.print(out(), TransactionText.HANGING, rows);
            if (!scope.leaderless().isEmpty()) {
                throw new CommandException("Skipped because they have no leader: "
                        + scope.leaderless().stream()
                                .map(TopicPartition::toString)
                                .collect(Collectors.joining(", ")));
            }
        }
        return 0;
    }

    private SearchScope scope(TransactionClient client) throws InterruptedException {
        if (topic != null && partition != null) {
            TopicPartition only = new TopicPartition(topic, partition);
            client.requirePartition(only, brokerId);
            return new SearchScope(List.of(only), List.of());
        }
        if (brokerId != null) {
            client.requireBroker(brokerId);
        }
        return SearchScope.of(topic == null ? client.topics() : List.of(client.topic(topic)), brokerId);
    }
}
