package io.odradek.tools.recovery;

import com.google.protobuf.ByteString;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.LogDirCase;
import io.odradek.log.io.Disk;
import io.odradek.log.io.LinkedDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.recovery.plan.RecoveryPlan;
import io.odradek.tools.transfer.DirectoryLocks;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.offline.OfflineController;
import io.odradek.wire.offline.OfflineQuorum;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.jspecify.annotations.Nullable;

/** Runs one step of a quorum recovery for the nodes of this machine. Confined to one thread, and used once. */
public final class QuorumRecovery {

    /**
     * @param inventories null if all nodes are on this machine
     * @param nodes the nodes that take part; empty for all nodes in the metadata
     * @param adopted topics to recover even if they look deleted
     * @param trustMetadata whether to use configs, ACLs and users that may be outdated
     */
    public record Options(
            @Nullable Path inventories,
            List<Integer> nodes,
            List<UUID> adopted,
            boolean trustMetadata,
            boolean dryRun,
            boolean acceptLoss) {}

    private final Disk disk;
    private final List<StoppedNode> nodes;
    private final List<InitialUsers.User> users;
    private final PrintWriter out;
    private final OfflineController controller = NodeFiles.service(OfflineController.class);
    private final OfflineQuorum quorum = NodeFiles.service(OfflineQuorum.class);

    /** @param users SCRAM users to add to the recovered metadata */
    public QuorumRecovery(Disk disk, List<Path> configs, List<InitialUsers.User> users, PrintWriter out) {
        this.nodes = configs.stream().map(StoppedNode::of).toList();
        // An imported node shares its segments with the original.
        this.disk = LogDirCase.caseSensitive(new LinkedDisk(disk), directories());
        this.users = users;
        this.out = out;
        requireDistinct(nodes);
    }

    private static void requireDistinct(List<StoppedNode> nodes) {
        Set<Object> seen = new HashSet<>();
        for (StoppedNode node : nodes) {
            if (!seen.add(node.id()) || !node.directories().stream().allMatch(seen::add)) {
                throw new CommandException(
                        "%s has the node.id or a directory of another --config: pass each node of this machine once."
                                .formatted(node.config()));
            }
        }
    }

    public void survey(Path inventories) throws IOException {
        if (directories().stream().anyMatch(inventories.toAbsolutePath().normalize()::startsWith)) {
            throw new CommandException("%s is inside a log directory: pass a different directory as --inventories."
                    .formatted(inventories));
        }
        try (DirectoryLocks locks = new DirectoryLocks()) {
            locks.lockShared(directories());
            for (RecoveryInventory inventory : withUsers(inventories(open()))) {
                out.printf(
                        "Node %d has %d partition directories. Copy %s to every other node.%n",
                        inventory.getNodeId(),
                        inventory.getReplicasCount(),
                        new InventoryDirectory(disk, inventories).write(inventory));
            }
        }
    }

    public void run(Options options) throws IOException {
        try (DirectoryLocks locks = new DirectoryLocks()) {
            List<Path> absent = new ArrayList<>();
            for (Path directory : directories()) {
                if (!disk.exists(directory)) {
                    absent.add(directory);
                } else if (options.dryRun()) {
                    locks.lockShared(List.of(directory));
                } else {
                    locks.lockExclusive(directory);
                }
            }
            List<NodeRecovery> local = open();
            SortedMap<Integer, RecoveryInventory> participants = participants(inventories(local), options);
            RecoveryPlan plan = new RecoveryPlan(
                    participants,
                    new RecoveryPlan.Options(!options.nodes().isEmpty(), options.adopted(), options.trustMetadata()),
                    controller,
                    quorum);
            for (StoppedNode node : nodes) {
                plan.admissionRefusal(
                                node.storage().controllerListener(),
                                key -> node.properties().getProperty(key, ""))
                        .ifPresent(refusal -> {
                            throw new CommandException(node.config() + ": " + refusal);
                        });
            }
            new RecoveryReport(out, plan).print(participants.keySet(), options.dryRun());
            if (!options.acceptLoss()) {
                requireNoLoss(plan);
            }
            if (options.dryRun()) {
                out.println("This was a dry run: nothing was changed.");
                return;
            }
            for (Path directory : absent) {
                disk.createDirectories(directory);
                disk.syncDirectory(Objects.requireNonNull(directory.getParent()));
                locks.lockExclusive(directory);
            }
            apply(local, plan);
            out.printf("Once the nodes %s are all recovered, start them in any order.%n", participants.keySet());
        }
    }

    /** Names everything that {@code --accept-loss} would accept. */
    private static void requireNoLoss(RecoveryPlan plan) {
        List<String> reasons = new ArrayList<>();
        if (!plan.findings().losses().isEmpty()) {
            reasons.add("Acknowledged records may be lost, as listed, so nothing was changed.");
            plan.backupAdvice().ifPresent(reasons::add);
            reasons.add("Include the missing brokers or disks, or add --accept-loss.");
        }
        if (plan.withholdsCredentials()) {
            reasons.add(
                    "The surviving credentials may have been revoked, so they are not recovered unasked. Leave them out with --accept-loss, or keep them with --trust-metadata if you know that no config, ACL or user has changed.");
        }
        if (!reasons.isEmpty()) {
            throw new CommandException(String.join(" ", reasons));
        }
    }

    private void apply(List<NodeRecovery> local, RecoveryPlan plan) throws IOException {
        for (NodeRecovery recovery : local) {
            boolean finished = recovery.hasFinished(plan);
            if (!finished) {
                recovery.apply(plan);
            }
            out.printf(
                    "Node %d %s recovered. What was replaced is in .recovery in its directories.%n",
                    recovery.node().id(), finished ? "was already" : "is");
        }
    }

    private List<Path> directories() {
        return nodes.stream().flatMap(node -> node.directories().stream()).toList();
    }

    private List<NodeRecovery> open() throws IOException {
        List<NodeRecovery> opened = new ArrayList<>();
        for (StoppedNode node : nodes) {
            opened.add(new NodeRecovery(new NodeSurvey(disk, node, controller, quorum)));
        }
        return opened;
    }

    private static List<RecoveryInventory> inventories(List<NodeRecovery> local) throws IOException {
        List<RecoveryInventory> inventories = new ArrayList<>();
        for (NodeRecovery recovery : local) {
            inventories.add(recovery.inventory());
        }
        return inventories;
    }

    /** Salts are random, so the users are part of one inventory, from which all nodes get the same credentials. */
    private List<RecoveryInventory> withUsers(List<RecoveryInventory> inventories) {
        RecoveryInventory.Builder first = inventories.getFirst().toBuilder();
        Base64.Decoder base64 = Base64.getDecoder();
        for (InitialUsers.User user : users) {
            first.addAddedUsers(ScramRecord.newBuilder()
                    .setUser(user.name())
                    .setMechanism(
                            ScramMechanism.fromMechanismName(user.mechanism()).type())
                    .setIterations(user.iterations())
                    .setSalt(ByteString.copyFrom(base64.decode(user.salt())))
                    .setStoredKey(ByteString.copyFrom(base64.decode(user.storedKey())))
                    .setServerKey(ByteString.copyFrom(base64.decode(user.serverKey()))));
        }
        List<RecoveryInventory> all = new ArrayList<>(inventories);
        all.set(0, first.build());
        return all;
    }

    private SortedMap<Integer, RecoveryInventory> participants(List<RecoveryInventory> local, Options options)
            throws IOException {
        SortedMap<Integer, RecoveryInventory> all = new TreeMap<>();
        @Nullable Path directory = options.inventories();
        if (directory == null) {
            withUsers(local).forEach(inventory -> all.put(inventory.getNodeId(), inventory));
        } else {
            all.putAll(new InventoryDirectory(disk, directory).read(local));
        }
        if (options.nodes().isEmpty()) {
            return all;
        }
        List<Integer> missing = options.nodes().stream()
                .filter(id -> !all.containsKey(id))
                .distinct()
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            throw new CommandException(
                    "The nodes %s are in --nodes, but in no --config and no inventory: run --survey on them, and pass all nodes' files as --inventories."
                            .formatted(missing));
        }
        for (StoppedNode node : nodes) {
            if (!options.nodes().contains(node.id())) {
                throw new CommandException(
                        "%s is node %d, which is not in --nodes: add it there, or omit that --config."
                                .formatted(node.config(), node.id()));
            }
        }
        all.keySet().retainAll(options.nodes());
        return all;
    }
}
