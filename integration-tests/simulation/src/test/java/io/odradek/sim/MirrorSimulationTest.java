package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.message.UpdateMirrorsRequest;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs fixed seeds of two clusters; {@code integration-tests/simulate --mirror} runs new ones. */
@VirtualTime
final class MirrorSimulationTest {
    private static final int SEEDS = 6;
    private static final int SEARCH_MAX = 20;

    /** One wrong line of code each, planted where a broker reports to the controller. */
    enum Bug {
        /** A partition becomes writable with the source's producers. */
        PRODUCERS_ARE_KEPT(
                "a new producer with the id|cannot be read beyond",
                command -> forEachReport(command, report -> {
                    if (report.hasParting()) {
                        report.getPartingBuilder().setSealed(true);
                    }
                })),
        NEXT_PRODUCER_ID_IS_NOT_RAISED(
                "the next producer id",
                command -> forEachReport(command, report -> {
                    if (report.hasParting()) {
                        report.getPartingBuilder().setMaxProducerId(-1);
                    }
                })),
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

        Bug(String symptom, Consumer<MirrorCommand.Builder> change) {
            this.symptom = symptom;
            this.change = change;
        }

        private static void forEachReport(MirrorCommand.Builder command, Consumer<PartitionReport.Builder> change) {
            if (command.hasReports()) {
                command.getReportsBuilder().getReportsBuilderList().forEach(change);
            }
        }

        BugHooks hooks() {
            return new BugHooks() {
                @Override
                public Object onMessageToController(int host, Object message) {
                    return message instanceof ForwardRequest request
                                    && request.getApiKey() == ApiKey.UPDATE_MIRRORS.id()
                            ? plant(request)
                            : message;
                }
            };
        }

        private ForwardRequest plant(ForwardRequest request) {
            try {
                var command = MirrorCommand.parseFrom(UpdateMirrorsRequest.read(
                                        new WireReader(request.getBody().asReadOnlyByteBuffer()), (short) 0)
                                .body())
                        .toBuilder();
                change.accept(command);
                var changed =
                        new UpdateMirrorsRequest(ByteBuffer.wrap(command.build().toByteArray()));
                return request.toBuilder()
                        .setBody(
                                ControllerForwarder.envelope(changed, (short) 0).getBody())
                        .build();
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void noSeedViolatesAProperty() {
        Seeds.stream(SEEDS)
                .forEach(seed -> assertTrue(
                        new MirrorSimulation(seed, BugHooks.NONE, false)
                                .run()
                                .contains(MirrorSimulation.Outcome.PLANNED_SWITCH),
                        "seed " + seed));
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugIsFound(Bug bug) {
        for (long seed = 1; seed <= SEARCH_MAX; seed++) {
            try {
                var _ = new MirrorSimulation(seed, bug.hooks(), false).run();
            } catch (ClusterFailure failure) {
                String found =
                        String.valueOf(failure.getMessage()).lines().findFirst().orElseThrow();
                assertTrue(found.matches(".*(" + bug.symptom + ").*"), found);
                return;
            }
        }
        throw new AssertionError(bug + " is not found");
    }
}
