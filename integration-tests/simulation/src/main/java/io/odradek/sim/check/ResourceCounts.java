package io.odradek.sim.check;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.raft.RaftStatus;
import io.odradek.sim.node.SimHost;
import java.nio.file.Path;
import java.util.List;

/**
 * Counts the entities in a cluster and on one host, which bound the size of the node's data structures.
 *
 * @param hosts hosts in the cluster
 * @param partitions partitions in the metadata, or on this host if it has more
 * @param connections connections to or from this host
 * @param segments segments on this host's disk, or about to be created there
 * @param files files on this host's disk
 * @param leaderEpoch the highest leader epoch of any partition
 * @param metadataTerm the highest term that this host's controller knows
 * @param metadataOffset the end offset of the metadata log
 */
record ResourceCounts(
        int hosts,
        int partitions,
        int connections,
        int segments,
        int files,
        int leaderEpoch,
        int metadataTerm,
        long metadataOffset) {

    static ResourceCounts of(SimHost host, List<SimHost> hosts) {
        List<Path> files = host.disk().files();
        int[] open = {0, 0, 0};
        ReplicaInspector.each(List.of(host), (_, replica) -> {
            open[0]++;
            open[1] = Math.max(open[1], epoch(replica));
            open[2] += uncreatedSegments(replica.log(), files);
        });
        ClusterImage image = ReplicaInspector.committed(hosts).orElse(ClusterImage.EMPTY);
        int known = 0;
        int leaderEpoch = open[1];
        for (TopicImage topic : image.topics().values()) {
            known += topic.partitions().size();
            for (PartitionImage partition : topic.partitions()) {
                leaderEpoch = Math.max(leaderEpoch, partition.leaderEpoch());
            }
        }
        int segments = open[2]
                + (int) files.stream()
                        .filter(p -> p.toString().endsWith(".log"))
                        .count();
        ControllerCore controller = host.controller();
        long offset = image.offset();
        int term = image.epoch();
        if (controller != null) {
            RaftStatus raft = controller.raft().status();
            offset = Math.max(offset, raft.lastIndex());
            term = Math.max(term, raft.term());
        }
        return new ResourceCounts(
                hosts.size(),
                Math.max(known, open[0]),
                host.connections(),
                segments,
                files.size(),
                leaderEpoch,
                term,
                offset);
    }

    /** The newest segments of a log have no file until its write queue reaches them. An older one without a file is a leak. */
    private static int uncreatedSegments(PartitionLog log, List<Path> files) {
        int count = 0;
        long base = log.segmentBase(Long.MAX_VALUE);
        while (base > log.segmentBase(0) && !files.contains(SegmentFiles.of(log.directory(), base, SegmentFiles.LOG))) {
            count++;
            base = log.segmentBase(base - 1);
        }
        return count;
    }

    private static int epoch(PartitionAccess replica) {
        return replica.replica().leaderEpoch();
    }

    /** The entities that exist now, as opposed to the counts that grow with history. */
    int liveEntities() {
        return hosts + partitions + connections;
    }
}
