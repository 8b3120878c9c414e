package io.odradek.tools.log;

import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-dump-log.sh}: prints and verifies log segments, indexes and producer snapshots. */
@Command(
        name = "kafka-dump-log.sh",
        description = "Print the contents of partition files; safe while the node is running.")
public final class DumpLogCommand extends Tool {
    private static final String DECODER = "<class>";

    /** The directory of the metadata log. */
    private static final String METADATA = "/__cluster_metadata-0/";

    @Option(
            names = "--files",
            required = true,
            paramLabel = "<file,...>",
            description = "The .log, .index, .timeindex and .snapshot files to show.")
    @SuppressWarnings("NullAway.Init") // Required.
    private String files;

    @Option(names = "--deep-iteration", description = "Show the records of every batch, not only the batches.")
    private boolean deep;

    @Option(names = "--print-data-log", description = "Show the records' keys and values, too.")
    private boolean data;

    @Option(names = "--skip-record-metadata", description = "Show only the keys and values of records.")
    private boolean bare;

    @Option(names = "--offsets-decoder", description = "Decode keys and values as records of __consumer_offsets.")
    private boolean offsets;

    @Option(
            names = "--share-group-state-decoder",
            description = "Decode keys and values as records of __share_group_state.")
    private boolean shareGroups;

    @Option(names = "--verify-index-only", description = "Verify indexes against their logs without printing them.")
    private boolean verify;

    @Option(names = "--index-sanity-check", description = "Only check that indexes are complete and sorted.")
    private boolean sanity;

    @Option(
            names = "--max-bytes",
            paramLabel = "<bytes>",
            description = "Read at most this many bytes of each .log file.")
    private int maxBytes = Integer.MAX_VALUE;

    @Option(
            names = "--max-message-size",
            paramLabel = "<bytes>",
            description = "Has no effect: batches of every size are read.")
    @SuppressWarnings("UnusedVariable")
    private int maxMessageBytes = 5 << 20;

    @Option(names = "--cluster-metadata-decoder", hidden = true)
    private boolean clusterMetadata;

    @Option(names = "--transaction-log-decoder", hidden = true)
    private boolean transactions;

    @Option(names = "--remote-log-metadata-decoder", hidden = true)
    private boolean remoteLogs;

    @Option(names = "--key-decoder-class", hidden = true, paramLabel = DECODER)
    private @Nullable String keyDecoder;

    @Option(names = "--value-decoder-class", hidden = true, paramLabel = DECODER)
    private @Nullable String valueDecoder;

    public static void main(String[] args) {
        Launcher.runAndExit(new DumpLogCommand(), args);
    }

    @Override
    public Integer call() {
        refuseOtherDecoders();
        try (var logs = new JournaledSegments(err())) {
            return dumpAll(logs);
        } catch (IOException e) {
            throw new CommandException(Launcher.errorMessage(e), e);
        }
    }

    private int dumpAll(JournaledSegments logs) {
        boolean shown = data || offsets || shareGroups;
        DumpProblems problems = new DumpProblems(out(), err());
        SegmentDump segments = new SegmentDump(
                logs, out(), problems, new SegmentDump.Detail(deep || shown, shown, bare, maxBytes), payloads());
        IndexDump indexes = new IndexDump(logs, out(), problems, verify, sanity);
        for (String name : names()) {
            out().println("Dumping " + name);
            try {
                dump(Path.of(name), segments, indexes);
            } catch (IOException e) {
                problems.reportUnreadable(Path.of(name), Launcher.errorMessage(e));
            }
        }
        problems.printLists();
        return problems.status();
    }

    private PayloadText payloads() {
        if (offsets) {
            return CoordinatorText.GROUPS;
        }
        return shareGroups ? CoordinatorText.SHARES : new PlainText();
    }

    private List<String> names() {
        return Arrays.stream(files.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private void refuseOtherDecoders() {
        if (clusterMetadata) {
            throw new CommandException(
                    "--cluster-metadata-decoder: Odradek's metadata log is not a partition and has its"
                            + " own format; use kafka-metadata-quorum.sh to describe the quorum");
        }
        if (transactions || remoteLogs || keyDecoder != null || valueDecoder != null) {
            throw new CommandException(
                    "Only --offsets-decoder and --share-group-state-decoder are supported; without them"
                            + " keys and values are printed as text");
        }
    }

    private void dump(Path file, SegmentDump segments, IndexDump indexes) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (Files.isDirectory(file)) {
            throw new IOException("it is a directory; name the files in it, such as " + file + "/*.log");
        }
        if (!Files.exists(file)) {
            throw new IOException("there is no such file");
        }
        if (name.endsWith(".raftlog") || file.toAbsolutePath().toString().contains(METADATA)) {
            throw new IOException("it belongs to the metadata log, which has its own format; use"
                    + " kafka-metadata-quorum.sh to describe the quorum");
        }
        switch (name.substring(Math.max(0, name.lastIndexOf('.')))) {
            case SegmentFiles.LOG -> segments.dump(file);
            case SegmentFiles.OFFSET_INDEX -> indexes.positions(file);
            case SegmentFiles.TIME_INDEX -> indexes.times(file);
            case SegmentFiles.PRODUCER_SNAPSHOT -> ProducerText.dump(file, out());
            default -> out().println("Ignoring unknown file " + file);
        }
    }
}
