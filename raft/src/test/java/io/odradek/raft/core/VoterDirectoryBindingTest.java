package io.odradek.raft.core;

import static io.odradek.raft.RaftStatus.Voter.GONE_DIRECTORY;
import static io.odradek.raft.RaftStatus.Voter.KEPT_DIRECTORY;
import static io.odradek.raft.RaftStatus.Voter.NO_DIRECTORY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.raft.Entry;
import io.odradek.raft.RaftMessage.AppendRequest;
import io.odradek.raft.RaftMessage.AppendResponse;
import io.odradek.raft.RaftMessage.VoteRequest;
import io.odradek.raft.RaftMessage.VoteResponse;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that a static quorum counts voters by directory id, not by node id alone. */
final class VoterDirectoryBindingTest {

    private static final UUID ONE = new UUID(1, 1);
    private static final UUID TWO = new UUID(2, 1);
    private static final UUID THREE = new UUID(3, 1);
    private static final UUID NEW_TWO = new UUID(2, 2);

    /** Node 1 of {@code voters}, on directory {@link #ONE}. */
    private static CoreHarness node(int voters, int term, int... logTerms) {
        return new CoreHarness(CoreHarness.config(1, voters).withDirectoryId(ONE), term, 0, logTerms);
    }

    private static AppendResponse success(int term, long match, UUID directory) {
        return new AppendResponse(term, true, match, 0, 1, directory);
    }

    private static Entry bindingEntry(long index, int term, UUID... directories) {
        VoterSet voters = VoterSet.NONE;
        for (int i = 0; i < directories.length; i++) {
            voters = voters.with(new Voter(i + 1, directories[i], "host", i + 1));
        }
        return new Entry(index, term, Entry.Kind.NO_OP, VoterSetFormat.encode(voters));
    }

    private static List<UUID> directories(RaftCore core) {
        return core.voters().voters().stream().map(Voter::directoryId).toList();
    }

    private static VoteRequest preVote(int term, long lastIndex, int lastTerm, UUID expectedDirectory) {
        return new VoteRequest(term, true, lastIndex, lastTerm, false, THREE, expectedDirectory);
    }

    /** Node 1 leads a quorum in which all directory bindings are committed. */
    private static CoreHarness leaderWithAllVotersBound() {
        CoreHarness node = node(3, 0);
        node.connectAll(3);
        node.win(2);
        node.sync();
        node.receive(2, success(1, 1, TWO));
        node.receive(3, success(1, 1, THREE));
        node.sync();
        node.receive(3, success(1, 2, THREE));
        node.receive(2, success(1, 2, TWO));
        node.sync();
        node.receive(3, success(1, 3, THREE));
        node.receive(2, success(1, 3, TWO));
        assertEquals(List.of(ONE, TWO, THREE), directories(node.core));
        assertEquals(node.core.log().lastIndex(), node.core.commitIndex());
        return node;
    }

    @Test
    void firstLeaderBindsTheCommittingVotersBeforeAnyProposal() {
        CoreHarness node = node(3, 0);
        node.win(2);
        node.sync();
        node.receive(2, success(1, 1, TWO));
        assertEquals(1, node.core.commitIndex());
        assertEquals(List.of(ONE, TWO, NO_DIRECTORY), directories(node.core));
        assertEquals(2, node.core.votersIndex());
    }

    @Test
    void replacedDiskCountsOnlyAfterCatchingUpAndTwoBindingEntries() {
        CoreHarness node = leaderWithAllVotersBound();
        long end = node.core.log().lastIndex();
        node.receive(2, new AppendResponse(1, false, 0, 0, 50, NEW_TWO));
        assertTrue(node.emitted(Output.DiskExchanged.class));
        node.step(new Input.Propose(1, new byte[] {1}));
        node.sync();
        node.receive(2, success(1, end - 1, NEW_TWO));
        assertEquals(List.of(ONE, TWO, THREE), directories(node.core));

        node.receive(2, success(1, end + 1, NEW_TWO));
        assertEquals(end, node.core.commitIndex(), "the new disk has no vote");
        assertEquals(List.of(ONE, GONE_DIRECTORY, THREE), directories(node.core));

        node.sync();
        node.receive(2, success(1, end + 2, NEW_TWO));
        assertEquals(end, node.core.commitIndex(), "the new disk still has no vote");
        node.receive(3, success(1, end + 2, THREE));
        assertEquals(end + 2, node.core.commitIndex());
        assertEquals(List.of(ONE, NEW_TWO, THREE), directories(node.core));

        node.sync();
        node.receive(2, success(1, end + 3, NEW_TWO));
        assertEquals(end + 3, node.core.commitIndex(), "now it counts");
    }

    @Test
    void blankVoterOfAnExistingQuorumNeitherVotesNorCampaigns() {
        CoreHarness blank = node(3, 0);
        for (UUID expectedDirectory : List.of(TWO, KEPT_DIRECTORY)) {
            blank = node(3, 0);
            blank.receive(3, preVote(8, 40, 7, expectedDirectory));
            assertTrue(blank.emitted(Output.DiskExchanged.class));
            assertEquals(new VoteResponse(7, true, false, ONE), blank.onlySend().message());
        }
        blank.timeOut();
        assertTrue(blank.sentTo(2).stream().noneMatch(VoteRequest.class::isInstance));
        // Nor does it start a new log with another blank node.
        blank.receive(2, preVote(1, 0, 0, NO_DIRECTORY));
        assertEquals(VoteResponse.toPreVote(0, false), blank.onlySend().message());
    }

    @Test
    void candidateWithALegacyLogRequestsVotesOnlyFromNonBlankVoters() {
        CoreHarness late = node(3, 4);
        late.receive(2, CoreHarness.append(4, 0, 0, 0, CoreHarness.command(1, 4)));
        late.timeOut();
        VoteRequest request = (VoteRequest) late.sentTo(3).getFirst();
        assertEquals(KEPT_DIRECTORY, request.voterDirectory());
    }

    @Test
    void blankVotersOfANewQuorumElectEachOther() {
        CoreHarness blank = node(3, 0);
        blank.receive(3, preVote(1, 0, 0, NO_DIRECTORY));
        assertEquals(VoteResponse.toPreVote(1, true), blank.onlySend().message());
        // Also if the other has a first entry that was never replicated.
        blank.receive(3, preVote(2, 1, 1, NO_DIRECTORY));
        assertEquals(VoteResponse.toPreVote(2, true), blank.onlySend().message());
    }

    @Test
    void survivorOfTwoVotersLeadsAndAdmitsTheNewDisk() {
        CoreHarness survivor = node(2, 3);
        survivor.receive(2, CoreHarness.append(3, 0, 0, 1, bindingEntry(1, 3, ONE, TWO)));
        survivor.timeOut();
        survivor.receive(2, new VoteResponse(3, true, false, NEW_TWO));
        survivor.sync();
        survivor.receive(2, new VoteResponse(4, false, false, NEW_TWO));
        assertEquals(Role.LEADER, survivor.core.role());
        assertEquals(List.of(ONE, NEW_TWO), directories(survivor.core));
        survivor.sync();
        survivor.receive(2, success(4, 2, NEW_TWO));
        assertEquals(2, survivor.core.commitIndex());
    }

    @Test
    void boundVoterNeverReportsItsDiskAsNew() {
        CoreHarness established = node(3, 3);
        established.receive(2, CoreHarness.append(3, 0, 0, 1, bindingEntry(1, 3, ONE, TWO, THREE)));
        established.timeOut();
        // A stale candidate expects this node's previous disk, and would consider itself the sole survivor.
        established.receive(3, preVote(9, 40, 8, new UUID(1, 0)));
        assertEquals(VoteResponse.toPreVote(3, false), established.onlySend().message());
    }

    @Test
    void nodeBehindAKnownCommitIndexVotesOnlyForLogsThatReachIt() {
        CoreHarness restored = node(3, 3, 1, 1);
        AppendRequest heartbeat = CoreHarness.append(3, 9, 3, 9);
        restored.receive(2, heartbeat);
        restored.timeOut();
        assertTrue(restored.sentTo(3).stream().noneMatch(VoteRequest.class::isInstance));
        restored.receive(3, preVote(4, 8, 3, NO_DIRECTORY));
        assertFalse(((VoteResponse) restored.onlySend().message()).granted());
        restored.receive(3, preVote(4, 9, 3, NO_DIRECTORY));
        assertTrue(((VoteResponse) restored.onlySend().message()).granted());
    }

    @Test
    void reservedDirectoryIdsAreNeverGenerated() {
        for (UUID reserved : Arrays.asList(NO_DIRECTORY, GONE_DIRECTORY, KEPT_DIRECTORY)) {
            assertEquals(0, reserved.version());
        }
        assertFalse(Voter.sameDirectory(GONE_DIRECTORY, ONE));
        assertTrue(Voter.sameDirectory(KEPT_DIRECTORY, ONE));
    }
}
