package io.odradek.broker.metadata;

import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import java.util.function.Consumer;

/** Sends this broker's {@link DeletedTopicReport}s to the active controller. Thread-safe. */
public final class DeletedTopicReportSender {
    private static final long TIMEOUT_MS = 10_000;

    private final ControlTransport transport;

    public DeletedTopicReportSender(ControlTransport transport) {
        this.transport = transport;
    }

    /**
     * @param callback called on any thread
     */
    public void send(DeletedTopicReport report, Consumer<ErrorCode> callback) {
        ForwardRequest request = ForwardRequest.newBuilder()
                .setApiKey(DeletedTopicRecords.REPORT_API_KEY)
                .setInternal(true)
                .setBody(report.toByteString())
                .build();
        var _ = transport
                .forward(request, TIMEOUT_MS)
                .whenComplete((response, failure) -> callback.accept(
                        failure == null
                                ? ErrorCode.forCode((short) response.getErrorCode())
                                : ErrorCode.REQUEST_TIMED_OUT));
    }
}
