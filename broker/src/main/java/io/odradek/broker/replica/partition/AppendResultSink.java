package io.odradek.broker.replica.partition;

/** Takes the answers to the parts of a produce request, each once, on the partitions' shards. */
@FunctionalInterface
public interface AppendResultSink {
    /**
     * @param index which part of the request
     */
    void acked(int index, PartitionAppendResult result);

    /** A batch's records are in the log or refused: nobody here reads them again. Once for each. */
    default void onRecordsConsumed() {}
}
