package io.odradek.broker.metadata;

import java.util.List;
import java.util.function.Consumer;

/**
 * What this broker's log directories remember of their service, so that one that is set back to an
 * older state is found out. Confined to the control shard.
 */
public interface DirectoryMemory {
    /** Whether they have taken records since they last remembered. */
    boolean isOutdated();

    /**
     * Every working directory remembers durably to have served as of a metadata offset.
     *
     * @param done told on the control shard whether all of them do
     */
    void remember(long metadataOffset, Consumer<Boolean> done);

    /** The metadata histories that their partitions belong to. */
    List<String> histories();

    /** A controller of this history has accepted them; the next {@link #remember} records it. */
    void joined(String history);
}
