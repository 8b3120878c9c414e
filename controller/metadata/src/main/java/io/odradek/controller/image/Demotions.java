package io.odradek.controller.image;

import io.odradek.wire.control.HealthVerdict;
import io.odradek.wire.control.metadata.UuidList;
import java.util.UUID;

/** Which brokers and replicas the active controller has demoted for a gray failure. */
public record Demotions(HealthVerdict verdict) {
    public static final Demotions NONE = new Demotions(HealthVerdict.getDefaultInstance());

    /**
     * Whether the fault may delay this replica: it is demoted, or shares I/O threads with a faulty directory, as before 0.5.0.
     * Such a replica leads only if no other can.
     */
    public boolean mayDelay(PartitionImage partition, int id) {
        return verdict.containsDemoted(id) && (!isPartlyDemoted(id) || ofReplica(partition, id));
    }

    /** Whether the broker is demoted, but has log directories that the fault does not affect. */
    public boolean isPartlyDemoted(int id) {
        return verdict.getPartlyDemotedList().contains(id);
    }

    /** Such a replica is only in an ISR that is too small without it. */
    public boolean ofReplica(PartitionImage partition, int id) {
        return verdict.containsDemoted(id) && ofDirectory(id, partition.directory(id));
    }

    /** Whether the broker's demotion applies to the replicas in this log directory. */
    public boolean ofDirectory(int id, UUID directory) {
        return verdict.containsDemoted(id)
                && !verdict.getHealthyDirectoriesOrDefault(id, UuidList.getDefaultInstance())
                        .getValuesList()
                        .contains(Uuids.toProto(directory));
    }
}
