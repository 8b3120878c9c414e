package io.odradek.tools.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.odradek.tools.cli.Json;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.MetadataFiles;
import io.odradek.wire.offline.MetadataFiles.Frame;
import io.odradek.wire.upgrade.StoredRecords;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Prints one segment or snapshot of Odradek's metadata log in the layout that Apache Kafka's command has for its own. An
 * entry of the log is shown as a batch whose records share its offset.
 */
final class MetadataDump implements MetadataFiles.Visitor {
    private final Path path;
    private final PrintWriter out;
    private final DumpProblems problems;
    private final boolean bare;
    private final ProtobufJson json;
    private final MetadataRecordJson records;

    /** @param bare whether to omit the record metadata and the control records */
    MetadataDump(Path path, PrintWriter out, DumpProblems problems, boolean bare, MetadataSecrets secrets) {
        this.path = path;
        this.out = out;
        this.problems = problems;
        this.bare = bare;
        this.json = new ProtobufJson(secrets);
        this.records = new MetadataRecordJson(json);
    }

    @Override
    public void segment(long baseOffset) {
        out.println("Log starting offset: " + baseOffset);
    }

    @Override
    public void snapshot(long endOffset, int epoch) {
        out.println("Snapshot end offset: " + endOffset + ", epoch: " + epoch);
    }

    @Override
    public void batch(Frame frame, ByteBuffer bytes) {
        try {
            List<ByteString> encoded = new ArrayList<>();
            MetadataBatch batch = split(UnsafeByteOperations.unsafeWrap(bytes), encoded);
            long timestampMs = batch.getTimestampMs() == 0 ? -1 : batch.getTimestampMs();
            out.println(batchLine(frame, encoded.size(), false, timestampMs) + annotations(batch));
            for (ByteString record : encoded) {
                out.println(recordPrefix(frame, timestampMs, record.size()) + " payload: "
                        + records.payload(StoredRecords.read(MetadataRecord.parseFrom(record))));
            }
        } catch (IOException | IllegalStateException e) {
            problem("the batch at position %d cannot be read: %s".formatted(frame.position(), e.getMessage()));
        }
    }

    /**
     * Parses a batch except for its records, which it adds to {@code records}. A snapshot is one batch, whose parsed
     * records could exceed the command's heap.
     */
    private static MetadataBatch split(ByteString bytes, List<ByteString> records) throws IOException {
        MetadataBatch.Builder rest = MetadataBatch.newBuilder();
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        while (!in.isAtEnd()) {
            int start = in.getTotalBytesRead();
            int tag = in.readTag();
            if (WireFormat.getTagFieldNumber(tag) == MetadataBatch.RECORDS_FIELD_NUMBER) {
                records.add(in.readBytes());
            } else {
                var _ = in.skipField(tag);
                rest.mergeFrom(bytes.substring(start, in.getTotalBytesRead()));
            }
        }
        return rest.build();
    }

    /** The batch's other fields, such as its cause. The responses that are cached for retries are not metadata. */
    private String annotations(MetadataBatch batch) {
        Map<String, @Nullable Object> fields = json.fields(batch);
        List.of("records", "timestampMs", "answered").forEach(fields::remove);
        StringBuilder text = new StringBuilder();
        fields.forEach(
                (name, value) -> text.append(' ').append(name).append(": ").append(Json.write(value)));
        return text.toString();
    }

    @Override
    public void leaderChange(Frame frame) {
        control(frame, " LeaderChange: " + Json.write(Json.object("version", 0, "leaderEpoch", frame.epoch())));
    }

    @Override
    public void voters(Frame frame, List<MetadataFiles.Voter> voters) {
        control(
                frame,
                " KRaftVoters "
                        + Json.write(Json.object(
                                "version",
                                0,
                                "voters",
                                voters.stream().map(MetadataDump::voter).toList())));
    }

    private static Map<String, @Nullable Object> voter(MetadataFiles.Voter voter) {
        return Json.object(
                "voterId",
                voter.id(),
                "voterDirectoryId",
                new Uuid(
                        voter.directoryId().getMostSignificantBits(),
                        voter.directoryId().getLeastSignificantBits()),
                "endpoints",
                List.of(Json.object("host", voter.host(), "port", voter.port())));
    }

    private void control(Frame frame, String content) {
        out.println(batchLine(frame, 1, true, -1));
        out.println(bare ? "" : recordPrefix(frame, -1, -1) + content);
    }

    private static String batchLine(Frame frame, int count, boolean control, long timestampMs) {
        return "baseOffset: " + frame.offset() + " lastOffset: " + frame.offset() + " count: " + count
                + " baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 partitionLeaderEpoch: "
                + frame.epoch() + " isTransactional: false isControl: " + control
                + " deleteHorizonMs: OptionalLong.empty position: " + frame.position() + " CreateTime: " + timestampMs
                + " size: " + frame.bytes() + " magic: -1 compresscodec: none crc: " + frame.crc() + " isvalid: true";
    }

    private String recordPrefix(Frame frame, long timestampMs, int bytes) {
        return bare
                ? "|"
                : "| offset: " + frame.offset() + " CreateTime: " + timestampMs + " keySize: -1 valueSize: " + bytes
                        + " sequence: -1 headerKeys: []";
    }

    @Override
    public void trailingBytes(long bytes) {
        out.println("Found " + bytes + " invalid bytes at the end of " + path.getFileName());
    }

    @Override
    public void problem(String problem) {
        problems.reportUnreadable(path, problem);
    }
}
