package io.odradek.log.batch;

import java.util.List;

/**
 * What is wrong with a batch, in words for the producer.
 *
 * @param records the numbers of those that are to blame, if it is only some; {@link
 *     InvalidRecordFinder#MAX_REPORTED} at most
 */
public record BatchProblem(RejectReason reason, String message, List<Integer> records) {
    public BatchProblem(RejectReason reason, String message) {
        this(reason, message, List.of());
    }
}
