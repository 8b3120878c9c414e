package io.odradek.tools.recovery.plan;

import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.control.recovery.SurveyedDirectory;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The inventories of the nodes that take part in a recovery, and the identities that it gives their directories. */
final class SurveyedCluster {
    /** The history id of directories that have none, as releases 1 and 2 left them. */
    static final String LEGACY_HISTORY = "legacy";

    private final SortedMap<Integer, RecoveryInventory> nodes;
    private final List<FoundReplica> replicas;
    private final String fingerprint;

    /** @param options part of the fingerprint, as far as they change the plan */
    SurveyedCluster(SortedMap<Integer, RecoveryInventory> nodes, RecoveryPlan.Options options) {
        this.nodes = nodes;
        this.replicas = nodes.values().stream()
                .flatMap(node -> node.getReplicasList().stream()
                        .map(replica -> new FoundReplica(
                                node.getNodeId(),
                                node.getDirectories(replica.getLog().getDirectory()),
                                replica)))
                .toList();
        StringBuilder inputs = new StringBuilder();
        nodes.values().forEach(node -> inputs.append(UUID.nameUUIDFromBytes(node.toByteArray())));
        options.adopted().stream().sorted().distinct().forEach(inputs::append);
        inputs.append(options.trustMetadata() ? "trusted" : "");
        this.fingerprint = KafkaUuid.print(MetadataRecordFactory.derived(inputs.toString()));
    }

    static String history(SurveyedDirectory directory) {
        return directory.getHistoryId().isEmpty() ? LEGACY_HISTORY : directory.getHistoryId();
    }

    String fingerprint() {
        return fingerprint;
    }

    Collection<RecoveryInventory> nodes() {
        return nodes.values();
    }

    RecoveryInventory node(int id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    boolean contains(int id) {
        return nodes.containsKey(id);
    }

    boolean hasBroker(int id) {
        return contains(id) && node(id).getBroker();
    }

    List<FoundReplica> replicas() {
        return replicas;
    }

    Stream<SurveyedDirectory> directories() {
        return nodes().stream().flatMap(node -> node.getDirectoriesList().stream());
    }

    String clusterId() {
        List<String> ids = nodes().stream()
                .map(RecoveryInventory::getClusterId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
        if (ids.size() != 1) {
            throw new CommandException(
                    ids.isEmpty()
                            ? "None of the nodes %s has a formatted directory, so there is nothing to recover from: check log.dirs, and that the disks are mounted."
                                    .formatted(nodes.keySet())
                            : "The nodes belong to several clusters, %s: empty the replacement disks that were formatted with another cluster id."
                                    .formatted(ids));
        }
        return ids.getFirst();
    }

    /**
     * Every directory gets a new id, which depends on the fingerprint. The old controllers therefore reject it, and the
     * new ones reject a broker on which the recovery has not run, or ran with other inputs.
     */
    Uuid newDirectoryId(int node, int index) {
        return MetadataRecordFactory.id(MetadataRecordFactory.derived(fingerprint + "/" + node + "/" + index));
    }

    /** The indexes of a broker's {@code log.dirs} among its directories. */
    List<Integer> logDirs(int node) {
        return IntStream.range(0, node(node).getDirectoriesCount())
                .filter(index -> node(node).getDirectories(index).getLogDir())
                .boxed()
                .toList();
    }

    /** The values that the nodes' {@code server.properties} have for a key. */
    Stream<String> settings(String key) {
        return nodes().stream()
                .flatMap(node -> node.getSettingsList().stream())
                .filter(setting -> setting.getKey().equals(key))
                .map(ConfigRecord::getValue);
    }

    OptionalInt highestSetting(String key) {
        return settings(key)
                .filter(value -> value.matches("[1-9]\\d{0,8}"))
                .mapToInt(Integer::parseInt)
                .max();
    }
}
