package io.odradek.controller.image;

import io.odradek.wire.control.HealthVerdict;
import io.odradek.wire.control.metadata.UuidList;

/** Which brokers and replicas the active controller has demoted for a gray failure. */
public record Demotions(HealthVerdict verdict) {
    public static final Demotions NONE = new Demotions(HealthVerdict.getDefaultInstance());

    /** Such a broker leads only the partitions that no other can, because its log directories share the I/O threads. */
    public boolean ofBroker(int id) {
        return verdict.containsDemoted(id);
    }

    /** Such a replica is only in an ISR that is too small without it. */
    public boolean ofReplica(PartitionImage partition, int id) {
        return ofBroker(id)
                && !verdict.getHealthyDirectoriesOrDefault(id, UuidList.getDefaultInstance())
                        .getValuesList()
                        .contains(Uuids.toProto(partition.directory(id)));
    }
}
