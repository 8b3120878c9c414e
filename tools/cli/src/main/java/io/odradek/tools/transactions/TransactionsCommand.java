package io.odradek.tools.transactions;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.cli.Version;
import java.util.List;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code kafka-transactions.sh}: describes transactions and producers, and aborts hanging transactions (KIP-664). */
@Command(
        name = "kafka-transactions.sh",
        description = "Describe transactions and producers; find and abort hanging transactions.",
        subcommands = {
            TransactionsCommand.ListTransactions.class,
            TransactionsCommand.Describe.class,
            TransactionsCommand.DescribeProducers.class,
            FindHangingCommand.class,
            AbortCommand.class,
            TransactionsCommand.ForceTerminate.class
        })
@SuppressWarnings("UnusedVariable") // picocli reads the fields by reflection.
public final class TransactionsCommand extends Tool {

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(names = "-v", description = "Show the version.")
    private boolean version;

    public static void main(String[] args) {
        Launcher.runAndExit(new TransactionsCommand(), args);
    }

    @Override
    public Integer call() {
        if (version) {
            out().println(String.join(System.lineSeparator(), new Version().getVersion()));
            return 0;
        }
        throw usage("A subcommand is required: list, describe, describe-producers, find-hanging, abort or"
                + " forceTerminateTransaction");
    }

    TransactionClient connect() {
        if (!connection.hasBootstrapServer()) {
            throw usage("Missing required argument \"[bootstrap-server]\"");
        }
        return new TransactionClient(connection.connect());
    }

    /** The {@code list} subcommand. */
    @Command(name = "list", description = "List the transactional ids that the coordinators know.")
    static final class ListTransactions extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private TransactionsCommand parent;

        @Option(
                names = "--duration-filter",
                paramLabel = "<ms>",
                description = "Only transactions that have been running for longer than this; negative for all.")
        private long longerThanMs = -1;

        @Option(
                names = "--transactional-id-pattern",
                paramLabel = "<regex>",
                description = "Only ids that match this RE2 regular expression as a whole.")
        private @Nullable String pattern;

        @Override
        public Integer call() throws InterruptedException {
            ListTransactionsOptions options = new ListTransactionsOptions().filterOnDuration(longerThanMs);
            if (pattern != null) {
                requireRegex(pattern);
                options.filterOnTransactionalIdPattern(pattern);
            }
            try (TransactionClient client = parent.connect()) {
                TablePrinter.print(out(), TransactionText.LISTING, TransactionText.listing(client.list(options)));
            }
            return 0;
        }

        /** Validated here, because brokers return only an unspecific error. */
        private void requireRegex(String regex) {
            try {
                Pattern.compile(regex);
            } catch (PatternSyntaxException e) {
                throw usage("--transactional-id-pattern: the regular expression `%s` is not valid: %s"
                        .formatted(regex, e.getDescription()));
            }
        }
    }

    /** The {@code describe} subcommand. */
    @Command(name = "describe", description = "Show the state of a transactional id.")
    static final class Describe extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private TransactionsCommand parent;

        @Option(names = "--transactional-id", required = true, paramLabel = "<id>", description = "Required.")
        @SuppressWarnings("NullAway.Init") // Required.
        private String id;

        @Override
        public Integer call() throws InterruptedException {
            try (TransactionClient client = parent.connect()) {
                var row = TransactionText.description(id, client.describe(id), System.currentTimeMillis());
                TablePrinter.print(out(), TransactionText.DESCRIPTION, List.of(row));
            }
            return 0;
        }
    }

    /** The {@code describe-producers} subcommand. */
    @Command(
            name = "describe-producers",
            description = "Show a partition's active producers and their open transactions.")
    static final class DescribeProducers extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private TransactionsCommand parent;

        @Option(names = "--topic", required = true, paramLabel = "<topic>", description = "Required.")
        @SuppressWarnings("NullAway.Init") // Required.
        private String topic;

        @Option(names = "--partition", required = true, paramLabel = "<number>", description = "Required.")
        private int partition;

        @Option(
                names = "--broker-id",
                paramLabel = "<id>",
                description = "Query the replica on this broker instead of the leader.")
        private @Nullable Integer brokerId;

        @Override
        public Integer call() throws InterruptedException {
            try (TransactionClient client = parent.connect()) {
                var producers = client.producers(new TopicPartition(topic, partition), brokerId);
                TablePrinter.print(out(), TransactionText.PRODUCERS, TransactionText.producers(producers));
            }
            return 0;
        }
    }

    /** The {@code forceTerminateTransaction} subcommand (KIP-939). */
    @Command(
            name = "forceTerminateTransaction",
            description = "Abort the open transaction of a transactional id, even a prepared one.")
    static final class ForceTerminate extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private TransactionsCommand parent;

        @Option(
                names = {"--transactionalId", "--transactional-id"},
                required = true,
                paramLabel = "<id>",
                description = "Required.")
        @SuppressWarnings("NullAway.Init") // Required.
        private String id;

        @Override
        public Integer call() throws InterruptedException {
            try (TransactionClient client = parent.connect()) {
                if (client.find(id).isPresent()) {
                    client.terminate(id);
                } else {
                    err().printf("Nothing to abort: the coordinator does not know transactional id `%s`.%n", id);
                }
            }
            return 0;
        }
    }
}
