package io.odradek.broker.replica;

import io.odradek.broker.remote.RemoteFloor;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.store.LogStore;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of one partition that the metadata assigns to this broker, whether or not its log is open. Confined to its
 * event loop.
 */
final class AssignedPartition {
    final String topic;

    /** This broker has never hosted the partition before. */
    boolean isNew;

    final IntegrityState integrityState = new IntegrityState();

    LogStore.@Nullable OpenRequest openRequest;
    PartitionImage image;
    TopicSettings settings;

    /** Null while its log is not open. */
    @Nullable
    HostedPartition hosted;

    /** Its log could not be opened, or its disk failed. */
    boolean failed;

    /** Its log is corrupt, and is replaced as soon as that is safe. */
    boolean corrupt;

    /** Set once the partition is no longer assigned to this broker. */
    LogStore.@Nullable Removal removal;

    /** The leader epoch in which its log was last restarted from the bucket. */
    int restartedEpoch = -1;

    /** Whether the start offset of the log that this process found on disk has been compared with the metadata. */
    boolean startInspected;

    /** The last leader epoch in which its start offset was accepted, so that the log may have fetched; -1 if none. */
    int startAcceptedEpoch = -1;

    /** Its log was just replaced by one that was recalled from the bucket, and is being reopened. */
    boolean recalled;

    int recallFailures;
    long recallNotBefore;

    AssignedPartition(String topic, PartitionImage image, TopicSettings settings, boolean isNew) {
        this.topic = topic;
        this.image = image;
        this.settings = settings;
        this.isNew = isNew;
    }

    /** Whether the metadata has all of the replica's ISR changes, which a reopened replica would otherwise not know. */
    boolean knowsIsrOf(HostedPartition replica) {
        return replica.replica().hasNoPendingProposal() && replica.replica().partitionEpoch() == image.partitionEpoch();
    }

    /** Whether {@code log} continues the remote log. */
    boolean reachesFloor(PartitionLog log, RemoteLogHead head) {
        return RemoteFloor.isReached(head, log, predatesUncleanElection(log));
    }

    boolean predatesUncleanElection(PartitionLog log) {
        return PartitionReplica.predatesUncleanElection(image, new ReplicaLogAdapter(log));
    }

    /** What is known about corruption of this replica. */
    static final class IntegrityState {
        /** The log failed to open, or to be read. */
        boolean unreadable;

        /** While an interrupted log waits for its recovery: the offset below which others rely on its records. */
        OptionalLong interruptedAt = OptionalLong.empty();

        /** The checkpointed high watermark, until the log is confirmed. */
        long checkpointedWatermark;

        /** The last leader epoch in which this log led or fetched. Until it ends, the leader may add it to the ISR. */
        int activeEpoch = -1;

        /** The same, but -1 if the log has been reopened, or the partition has had no leader, since. */
        int followedEpoch = -1;

        /** Corruption was found after the controller last chose this log; being in the ISR then proves nothing. */
        boolean corruptedInUse;

        int refusedEpoch = -1;
        boolean rebuilt;
        boolean countedAsDamaged;

        @Nullable
        ReplicaReport reported;
    }
}
