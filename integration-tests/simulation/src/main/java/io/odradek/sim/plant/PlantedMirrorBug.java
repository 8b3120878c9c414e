package io.odradek.sim.plant;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.sim.node.BugHooks;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.message.UpdateMirrorsRequest;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One wrong line of code each, planted where a broker reports to the controller. */
public enum PlantedMirrorBug implements BugHooks {
    /** A failback is told that the clusters share more than they do. */
    FAILBACK_KEEPS_TOO_MUCH(
            "another record|do not continue|differs below|ends at offset",
            command -> forEachReport(command, report -> {
                if (report.hasParting()) {
                    report.getPartingBuilder()
                            .getSharedBuilder()
                            .setOffset(report.getParting().getOffset() + 1);
                }
            })),
    SOURCE_KEEPS_ITS_TOPICS("not fenced", command -> {
        if (command.hasChangeOwners()) {
            command.getChangeOwnersBuilder().getTopicsBuilderList().forEach(topic -> topic.setRelease(true));
        }
    }),
    FAILOVER_IGNORES_THE_CUT("partly visible|its visible transactions end|an earlier one is not", command -> {
        if (command.hasRecordCut()) {
            command.getRecordCutBuilder()
                    .getTopicsBuilderList()
                    .forEach(topic -> IntStream.range(0, topic.getEndOffsetsCount())
                            .forEach(partition -> topic.setEndOffsets(partition, Long.MAX_VALUE)));
        }
    });

    private final String symptom;

    @SuppressWarnings("ImmutableEnumChecker") // A function without state.
    private final Consumer<MirrorCommand.Builder> change;

    PlantedMirrorBug(String symptom, Consumer<MirrorCommand.Builder> change) {
        this.symptom = symptom;
        this.change = change;
    }

    private static void forEachReport(MirrorCommand.Builder command, Consumer<PartitionReport.Builder> change) {
        if (command.hasReports()) {
            command.getReportsBuilder().getReportsBuilderList().forEach(change);
        }
    }

    /** Whether a checker's message is one that this bug causes. */
    public boolean explains(String message) {
        return Pattern.compile(symptom).matcher(message).find();
    }

    @Override
    public Object onMessageToController(int host, Object message) {
        return message instanceof ForwardRequest request && request.getApiKey() == ApiKey.UPDATE_MIRRORS.id()
                ? plant(request)
                : message;
    }

    private ForwardRequest plant(ForwardRequest request) {
        try {
            var command = MirrorCommand.parseFrom(
                    UpdateMirrorsRequest.read(new WireReader(request.getBody().asReadOnlyByteBuffer()), (short) 0)
                            .body())
                    .toBuilder();
            change.accept(command);
            var changed =
                    new UpdateMirrorsRequest(ByteBuffer.wrap(command.build().toByteArray()));
            return request.toBuilder()
                    .setBody(ControllerForwarder.envelope(changed, (short) 0).getBody())
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }
}
