package io.odradek.raft.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.common.plugin.IsolatedClassLoader;
import io.odradek.raft.core.RaftCore;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** A rule of Raft that is removed from a copy of the source, so that the shipped core has no switch for it. */
@SuppressWarnings("ImmutableEnumChecker") // The lists and functions never change.
enum Mutant implements LongConsumer {
    CHANGES_BEFORE_OWN_TERM_COMMIT(
            RaftSwarmOptions::withManyChanges,
            new PinnedSeed(2, "VotersChangeOneByOne"),
            core("VoterReconfiguration", "state.commitIndex < leadership.noOpIndex", "false")),
    CHANGES_TWO_AT_ONCE(
            RaftSwarmOptions::withManyChanges,
            new PinnedSeed(1, "VotersChangeOneByOne"),
            core("VoterReconfiguration", "leadership.change != null || uncommitted", "false")),
    REMOVED_LEADER_COUNTS_ITSELF(
            RaftSwarmOptions::withManyChanges,
            new PinnedSeed(1, "CommitsByMajority"),
            core(
                    "LeaderReplication",
                    "long replicated = state.voters",
                    "long replicated = (state.isVoter() ? state.voters : state.voters.with(new Voter(state.self, state.directory, \"\", leadership.term)))")),
    KEEPS_TRUNCATED_VOTERS(
            RaftSwarmOptions::withManyChanges,
            new PinnedSeed(3, "VotersAgree"),
            core("RaftState", "history.truncateFrom(index);", "history.truncateFrom(index); if (true) return;")),
    VOTES_WITH_ANY_DIRECTORY(
            RaftSwarmOptions::withLostDisks,
            new PinnedSeed(26, "LeaderCompleteness"),
            core(
                    "LeaderElection",
                    "Voter.sameDirectory(expected, state.directory) && !lacksData && !bothBlank",
                    "true")),
    KNOWS_FIXED_VOTERS_BY_ID(
            swarm -> swarm.withReplacedDisks(3),
            new PinnedSeed(12, "LeaderCompleteness"),
            core("RaftState", "!directory.equals(Voter.NO_DIRECTORY)", "false"),
            // Otherwise the simulator would wait for the binding before it replaces a disk.
            guard("(id) && bound", "(id) && core != null"),
            guard("core.durableIndex());", "core.durableIndex()); if (true) return durableCommitIndex > 20;")),
    ACCEPTS_STALE_TERM(
            RaftSwarmOptions::withManyCuts,
            new PinnedSeed(51, "Invariants", "at most one leader per term"),
            core(
                    "RaftCore",
                    "long round) {\n        if (!inTerm(message)",
                    "long round) { if (!inTerm(message) && state.leadership != null")),
    SKIPS_TRUNCATION(
            RaftSwarmOptions::withManyCuts,
            new PinnedSeed(4, "StateMachineSafety"),
            core(
                    "FollowerReplication",
                    "state.truncateFrom(from);",
                    "firstNew += (int) (log.lastIndex() + 1 - from); if (firstNew >= entries.size()) return;")),
    COMMITS_OLDER_TERMS_BY_COUNTING(
            RaftSwarmOptions::withManyCuts,
            new PinnedSeed(1, "CommitsByMajority"),
            core("LeaderReplication", "state.log.termAt(replicated) == state.term", "true")),
    VOTES_FOR_ANY_LOG(
            RaftSwarmOptions::withManyCrashes,
            new PinnedSeed(1, "LeaderCompleteness"),
            core(
                    "RaftState",
                    "isUpToDate(RaftMessage.VoteRequest request) {",
                    "isUpToDate(RaftMessage.VoteRequest request) { if (true) return true;"));

    private record Edit(Path file, String original, String mutated) {}

    private final UnaryOperator<RaftSwarmOptions> world;
    private final PinnedSeed pinned;
    private final List<Edit> edits;

    Mutant(UnaryOperator<RaftSwarmOptions> world, PinnedSeed pinned, Edit... edits) {
        this.world = world;
        this.pinned = pinned;
        this.edits = List.of(edits);
    }

    private static Edit core(String type, String original, String mutated) {
        return new Edit(Path.of("src/main/java/io/odradek/raft/core", type + ".java"), original, mutated);
    }

    private static Edit guard(String original, String mutated) {
        return new Edit(Path.of("src/test/java/io/odradek/raft/sim/DiskFaultGuard.java"), original, mutated);
    }

    PinnedSeed pinned() {
        return pinned;
    }

    /** Simulates the core of this class's loader. */
    @Override
    public void accept(long seed) {
        new RaftSimulation(
                        seed,
                        world.apply(RaftSwarmOptions.draw(new SplittableRandom(seed))),
                        SimNode.Bugs.NONE,
                        Set.of(),
                        false)
                .run();
    }

    /** Returns a loader with its own copy of this module and its tests, in which the edits are made. */
    IsolatedClassLoader compile(Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-d", directory.toString(), "-cp", System.getProperty("java.class.path")));
        for (Edit edit : edits) {
            Path copy = directory.resolve(edit.file.getFileName());
            String[] parts =
                    Files.readString(Files.exists(copy) ? copy : edit.file).split(Pattern.quote(edit.original), -1);
            assertEquals(2, parts.length, () -> "The text must occur once: " + edit);
            arguments.add(
                    Files.writeString(copy, parts[0] + edit.mutated + parts[1]).toString());
        }
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.out, arguments.toArray(String[]::new)));
        var classPath = List.of(directory.toUri().toURL(), location(RaftCore.class), location(Mutant.class));
        return new IsolatedClassLoader(name(), classPath, List.of(), Mutant.class.getClassLoader());
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
