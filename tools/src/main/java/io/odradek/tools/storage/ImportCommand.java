package io.odradek.tools.storage;

import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh import}. */
@Command(name = "import", description = "Take over a stopped node of Apache Kafka, with KRaft or ZooKeeper.")
final class ImportCommand extends Tool {

    @Mixin
    private final TransferOptions transfer = new TransferOptions();

    @Option(
            names = "--described",
            paramLabel = "<file>",
            description =
                    "For ZooKeeper: the saved output of kafka-topics.sh --describe, kafka-configs.sh --describe or kafka-acls.sh --list; may be given several times.")
    private final List<Path> described = new ArrayList<>();

    @Option(
            names = {"-t", "--cluster-id"},
            paramLabel = "<uuid>",
            description = "For old brokers whose meta.properties do not name their cluster.")
    private @Nullable String clusterId;

    @Override
    public Integer call() throws InterruptedException {
        if (clusterId != null) {
            FormatCommand.requireUsable(clusterId);
        }
        transfer.run(false, described, clusterId, out());
        return 0;
    }
}
