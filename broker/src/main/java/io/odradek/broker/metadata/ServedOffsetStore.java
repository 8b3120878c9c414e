package io.odradek.broker.metadata;

import java.util.List;
import java.util.function.Consumer;

/**
 * What this broker's log directories remember of their service, so that one that is set back to an
 * older state is found out. Confined to the control shard.
 */
public interface ServedOffsetStore {
    /** Whether they have taken records since they last remembered. */
    boolean hasNewRecords();

    /**
     * Every working directory remembers durably to have served as of a metadata offset.
     *
     * @param done told on the control shard whether all of them do
     */
    void persist(long metadataOffset, Consumer<Boolean> done);

    /** The metadata histories that their partitions belong to. */
    List<String> histories();

    /** A controller of this history has accepted them; the next {@link #persist} records it. */
    void setHistory(String history);
}
