package io.odradek.tools.log;

import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-dump-log.sh}: prints and verifies log segments, indexes, producer snapshots, remote objects and the metadata log. */
@Command(
        name = "kafka-dump-log.sh",
        description = "Print the contents of partition files and of the metadata log; safe while the node is running.")
public final class DumpLogCommand extends Tool {
    private static final String DECODER = "<class>";

    /** The directory of the metadata log. */
    private static final String METADATA = "/__cluster_metadata-0/";

    @Option(
            names = "--files",
            required = true,
            paramLabel = "<file,...>",
            description =
                    "The .log, .index, .timeindex and .snapshot files, or the .data, .page and .root files of tiered storage, to show; with --cluster-metadata-decoder, the .raftlog and snapshot-* files, or their directory.")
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
            description = "Read at most this many bytes of each .log or .raftlog file.")
    private int maxBytes = Integer.MAX_VALUE;

    @Option(
            names = "--max-message-size",
            paramLabel = "<bytes>",
            description = "Has no effect: batches of every size are read.")
    @SuppressWarnings("UnusedVariable")
    private int maxMessageBytes = 5 << 20;

    @Option(
            names = "--cluster-metadata-decoder",
            description = "Decode the metadata log of Odradek or Apache Kafka; secrets are hidden.")
    private boolean clusterMetadata;

    @Option(names = "--transaction-log-decoder", hidden = true)
    private boolean transactions;

    @Option(names = "--remote-log-metadata-decoder", hidden = true)
    private boolean remoteLogs;

    @Option(names = "--key-decoder-class", hidden = true, paramLabel = DECODER)
    private @Nullable String keyDecoder;

    @Option(names = "--value-decoder-class", hidden = true, paramLabel = DECODER)
    private @Nullable String valueDecoder;

    private @Nullable ClusterMetadataDecoder metadata;

    public static void main(String[] args) {
        Launcher.runAndExit(new DumpLogCommand(), args);
    }

    @Override
    public Integer call() {
        refuseOtherDecoders();
        metadata = clusterMetadata ? new ClusterMetadataDecoder() : null;
        try (var logs = new JournaledSegments(err())) {
            return dumpAll(logs);
        } catch (IOException e) {
            throw new CommandException(Launcher.errorMessage(e), e);
        }
    }

    private int dumpAll(JournaledSegments logs) throws IOException {
        DumpProblems problems = new DumpProblems(out(), err());
        SegmentDump segments = new SegmentDump(logs, out(), problems, detail(), payloads());
        IndexDump indexes = new IndexDump(logs, out(), problems, verify, sanity);
        for (String name : names()) {
            out().println("Dumping " + name);
            try {
                dump(Path.of(name), segments, indexes, problems);
            } catch (IOException e) {
                problems.reportUnreadable(Path.of(name), Launcher.errorMessage(e));
            }
        }
        problems.printLists();
        return problems.status();
    }

    private SegmentDump.Detail detail() {
        boolean shown = data || offsets || shareGroups || clusterMetadata;
        return new SegmentDump.Detail(deep || shown, shown, bare, maxBytes);
    }

    private PayloadText payloads() {
        if (metadata != null) {
            return metadata.apachePayloads();
        }
        if (offsets) {
            return CoordinatorText.GROUPS;
        }
        return shareGroups ? CoordinatorText.SHARES : new PlainText();
    }

    private List<String> names() throws IOException {
        List<String> names = new ArrayList<>();
        for (String given : files.split(",", -1)) {
            String name = given.strip();
            if (!name.isEmpty()) {
                List<String> contained = metadata == null ? List.of() : metadata.filesIn(Path.of(name));
                names.addAll(contained.isEmpty() ? List.of(name) : contained);
            }
        }
        return names;
    }

    private void refuseOtherDecoders() {
        if (clusterMetadata && (offsets || shareGroups)) {
            throw usage("--cluster-metadata-decoder cannot be combined with another decoder");
        }
        if (transactions || remoteLogs || keyDecoder != null || valueDecoder != null) {
            throw new CommandException(
                    "Only --offsets-decoder, --share-group-state-decoder and --cluster-metadata-decoder are supported; without them"
                            + " keys and values are printed as text");
        }
    }

    private void dump(Path file, SegmentDump segments, IndexDump indexes, DumpProblems problems) throws IOException {
        String name = String.valueOf(file.getFileName());
        boolean inMetadataLog = file.toAbsolutePath().toString().contains(METADATA);
        if (Files.isDirectory(file)) {
            throw new IOException(
                    metadata == null
                            ? "it is a directory; name the files in it, such as " + file + "/*.log"
                            : "it has no metadata log, which is in __cluster_metadata-0 on a controller");
        }
        if (!Files.exists(file)) {
            throw new IOException("there is no such file"
                    + (inMetadataLog && name.endsWith(SegmentFiles.LOG)
                            ? "; Odradek's metadata segments end in .raftlog, and --files also takes their directory"
                            : ""));
        }
        if (metadata == null && (name.endsWith(".raftlog") || inMetadataLog)) {
            throw new IOException(
                    "it belongs to the metadata log, which has its own format; add --cluster-metadata-decoder");
        }
        if (metadata != null && metadata.accepts(file)) {
            metadata.dump(file, detail(), out(), problems);
            return;
        }
        switch (name.substring(Math.max(0, name.lastIndexOf('.')))) {
            case SegmentFiles.LOG -> segments.dump(file);
            case SegmentFiles.OFFSET_INDEX -> indexes.positions(file);
            case SegmentFiles.TIME_INDEX -> indexes.times(file);
            case SegmentFiles.PRODUCER_SNAPSHOT -> ProducerText.dump(file, out());
            case RemoteObjectDump.DATA -> new RemoteObjectDump(segments, out(), problems).object(file);
            case RemoteObjectDump.ROOT, RemoteObjectDump.PAGE ->
                new RemoteObjectDump(segments, out(), problems).manifest(file);
            case String suffix when clusterMetadata && suffix.equals(SegmentDump.CHECKPOINT) -> segments.dump(file);
            default -> out().println("Ignoring unknown file " + file);
        }
    }
}
