package io.odradek.log.batch;

import java.util.List;

/**
 * Why a batch was rejected, with a message for the producer.
 *
 * @param records the indexes of the offending records, if only some are invalid; at most
 *     {@link RecordScan#MAX_REPORTED}
 */
public record BatchProblem(RejectReason reason, String message, List<Integer> records) {
    public BatchProblem(RejectReason reason, String message) {
        this(reason, message, List.of());
    }
}
