package io.odradek.benchmarks.micro;

import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftMessage.AppendRequest;
import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftMessage.VoteResponse;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.core.RaftLog;
import io.odradek.raft.core.Role;
import io.odradek.raft.core.VoterHistory;
import io.odradek.raft.quorum.VoterSet;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures one command from proposal to commit on the leader of three Raft voters, without disk or network. */
@State(Scope.Thread)
public class RaftBenchmark {
    private static final long ELECTION_NANOS = 10_000_000_000L;
    private static final int PAYLOAD_BYTES = 200;

    private final byte[] payload = new byte[PAYLOAD_BYTES];
    private @Nullable RaftCore core;
    private long now;
    private long round;

    @Setup
    public void elect() {
        var voters = List.of(
                new Voter(1, Voter.NO_DIRECTORY, "one", 1),
                new Voter(2, Voter.NO_DIRECTORY, "two", 2),
                new Voter(3, Voter.NO_DIRECTORY, "three", 3));
        core = new RaftCore(
                RaftConfig.of(1, voters, Path.of("unused")),
                new RaftCore.Recovered(
                        1,
                        -1,
                        Voter.NO_DIRECTORY,
                        0,
                        0,
                        new RaftLog(0, 0, 1 << 20),
                        new VoterHistory(new VoterSet(voters))),
                new SplittableRandom(1),
                Set.of(),
                now);
        step(new Input.Connected(2));
        step(new Input.Connected(3));
        now += ELECTION_NANOS;
        step(new Input.Tick());
        receive(VoteResponse.toPreVote(2, true));
        step(new Input.Synced(core().writeSequence()));
        receive(VoteResponse.toVote(2, true));
        if (core().role() != Role.LEADER) {
            throw new IllegalStateException("The node was not elected; its role is " + core().role());
        }
    }

    private RaftCore core() {
        if (core == null) {
            throw new IllegalStateException("The benchmark is not set up");
        }
        return core;
    }

    private void receive(RaftMessage message) {
        step(new Input.Received(2, message));
    }

    private void step(Input input) {
        core().step(input, now, this::onOutput);
    }

    private void onOutput(Output output) {
        if (output instanceof Output.Send send && send.message() instanceof AppendRequest request) {
            round = request.round();
        }
    }

    @Benchmark
    public long commitOne() {
        step(new Input.Propose(core().term(), payload));
        step(new Input.Replicate());
        step(new Input.Synced(core().writeSequence()));
        long last = core().log().lastIndex();
        receive(new AppendResponse(core().term(), true, last, 0, round, Voter.NO_DIRECTORY));
        if (core().commitIndex() != last) {
            throw new IllegalStateException("The entry was not committed: index " + last);
        }
        return last;
    }
}
