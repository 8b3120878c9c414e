package io.odradek.tools.restore;

import io.odradek.log.dir.MetaProperties;
import io.odradek.tools.cli.StorageSettings;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.offline.OfflineQuorum;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The ids of a restored cluster and of its nodes' directories. The name of its directory in the bucket determines them.
 *
 * @param fingerprint a hash of the restore's inputs, which is also the store id
 */
record RestoredIdentity(String clusterId, String fingerprint) {

    static RestoredIdentity ofRoot(String clusterId, String root) {
        return new RestoredIdentity(clusterId, BackupCatalog.name(root).substring(root.lastIndexOf('-') + 1));
    }

    /** Whether a directory in the bucket has the name of a restored cluster's. */
    static boolean isRoot(String directory) {
        return directory.matches(".+-\\p{XDigit}{16}/");
    }

    /** The cluster's directory in the bucket, as its brokers derive it. */
    String root() {
        return BackupCatalog.directoryPrefix(clusterId) + fingerprint + "/";
    }

    /** The one directory id of a node that all others can derive. The metadata names no other. */
    UUID anchorId(int node) {
        return MetadataRecordFactory.derived(fingerprint + "/" + node);
    }

    /** Empty for a static quorum. */
    List<OfflineQuorum.Voter> voters(TargetCluster cluster) {
        return cluster.voters().stream()
                .map(voter -> new OfflineQuorum.Voter(voter.id(), anchorId(voter.id()), voter.host(), voter.port()))
                .toList();
    }

    /** The anchor is the metadata directory and, unless that is a log directory, also the first log directory. */
    MetaProperties meta(TargetNode node, Path directory) {
        StorageSettings storage = node.storage();
        int index = storage.dataDirectories().indexOf(directory);
        UUID id = index < 0 || index == Math.max(0, storage.dataDirectories().indexOf(storage.metadataDirectory()))
                ? anchorId(node.id())
                : MetadataRecordFactory.derived(fingerprint + "/" + node.id() + "/" + index);
        return new MetaProperties(clusterId, node.id(), id);
    }
}
