package io.odradek.controller.image;

import io.odradek.wire.control.HealthVerdict;
import io.odradek.wire.control.metadata.UuidList;
import java.util.UUID;

/** Which brokers and replicas the active controller has demoted for a gray failure. */
public record Demotions(HealthVerdict verdict) {
    public static final Demotions NONE = new Demotions(HealthVerdict.getDefaultInstance());

    /** Whether the broker is demoted, but has log directories that the fault does not affect. */
    public boolean isPartlyDemoted(int id) {
        return verdict.containsHealthyDirectories(id);
    }

    /** Such a replica leads only if no other can, and is only in an ISR that is too small without it. */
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
