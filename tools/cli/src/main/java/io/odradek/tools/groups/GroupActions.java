package io.odradek.tools.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code kafka-share-groups} and {@code kafka-streams-groups} have in common. */
final class GroupActions {
    @Option(names = "--list", description = "List the groups.")
    boolean list;

    @Option(names = "--describe", description = "Describe groups: offsets and lag by default, or --members or --state.")
    boolean describe;

    @Option(names = "--delete", description = "Delete groups that have no active members.")
    boolean delete;

    @Option(
            names = "--reset-offsets",
            description = "Reset the offsets of an inactive group; requires --dry-run or --execute.")
    boolean resetOffsets;

    @Option(names = "--delete-offsets", description = "Delete one group's offsets of the given topics.")
    boolean deleteOffsets;

    @Option(names = "--group", paramLabel = "<group>", description = "The group; may be given repeatedly.")
    final List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "All groups of this type.")
    boolean allGroups;

    @Option(names = "--offsets", description = "Describe offsets and lag (the default).")
    boolean offsets;

    @Option(names = "--members", description = "Describe the members.")
    boolean members;

    @Option(
            names = "--state",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "<state,...>",
            description = "Describe the group state. With --list: show states, or only groups in the given states.")
    @Nullable
    String state;

    @Option(names = "--verbose", description = "Also show epochs and assignments.")
    boolean verbose;

    @Option(names = "--timeout", paramLabel = "<ms>", description = "The timeout of each request (default: 30000).")
    int timeoutMs = 30_000;

    @Option(names = "--dry-run", description = "Only show what a reset would do.")
    boolean dryRun;

    @Option(names = "--execute", description = "Reset the offsets.")
    boolean execute;

    @Option(names = "--export", description = "Show a reset's result as CSV, for --from-file.")
    boolean export;

    @Option(names = "--to-current", description = "Reset to the group's current offsets.")
    boolean toCurrent;

    @Mixin
    private final ResetTarget target = new ResetTarget();

    boolean hasStateFilter() {
        return state != null && !state.isEmpty();
    }

    /** The groups that were named, or all of the type. */
    List<String> selectedGroups(GroupClient client, GroupType type) throws ExecutionException, InterruptedException {
        return allGroups ? client.allGroups(type) : groups.stream().distinct().toList();
    }

    /** The reset strategy of each group. */
    Function<String, ResetStrategy> strategy() {
        return target.strategy(groups.size() == 1 ? groups.getFirst() : "").orElse(_ -> new ResetStrategy.ToCurrent());
    }

    /** The output of {@code --list}: group ids, or a table with {@code --state}. */
    List<String> listing(GroupClient client, GroupType type) throws ExecutionException, InterruptedException {
        Set<GroupState> states = GroupLister.states(state == null ? "" : state, GroupState.groupStatesForType(type));
        var found = client.list(client.withTimeout(new ListGroupsOptions())
                .withTypes(Set.of(type))
                .inGroupStates(states));
        if (state == null) {
            return found.stream().map(GroupListing::groupId).toList();
        }
        return new TableBuilder<>(found)
                .column("GROUP", TableBuilder.NAME, GroupListing::groupId)
                .last("STATE", group -> group.groupState().orElse(GroupState.UNKNOWN));
    }
}
