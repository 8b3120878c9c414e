package io.odradek.raft.sim;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.RaftTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

/** Bugs that are injected around correct nodes, to verify that the checkers find them. */
final class PlantedBugs {

    private PlantedBugs() {}

    /** Nodes acknowledge entries that are not durable: {@code sync} returns immediately. */
    static SimNode.Bugs acknowledgesBeforeFsync() {
        return new SimNode.Bugs() {
            @Override
            public Disk disk(Disk real) {
                return new NoFsyncDisk(real);
            }
        };
    }

    /** The term is persisted, but not the vote. */
    static SimNode.Bugs forgetsVotes() {
        return new SimNode.Bugs() {
            @Override
            public Disk disk(Disk real) {
                return new VoteDroppingDisk(real);
            }
        };
    }

    /** Nodes grant every vote, even several in one term. */
    static SimNode.Bugs grantsEveryVote() {
        return rewritingMessages(
                message -> message instanceof RaftMessage.VoteResponse(int term, boolean pre, boolean _, UUID _)
                        ? new RaftMessage.VoteResponse(term, pre, true, RaftStatus.Voter.NO_DIRECTORY)
                        : message);
    }

    /** Nodes modify the entries that they send. */
    static SimNode.Bugs tampersWithEntries() {
        return rewritingMessages(
                message -> message instanceof RaftMessage.AppendRequest request && request.round() % 50 == 0
                        ? tampered(request)
                        : message);
    }

    private static RaftMessage tampered(RaftMessage.AppendRequest request) {
        List<Entry> entries = request.entries().stream()
                .map(e -> new Entry(e.index(), e.term(), e.kind(), new byte[] {1, 2, 3}))
                .toList();
        return new RaftMessage.AppendRequest(
                request.term(),
                request.previousIndex(),
                request.previousTerm(),
                entries,
                request.commitIndex(),
                request.round());
    }

    /** Nodes acknowledge rounds that have not been sent yet. */
    static SimNode.Bugs acknowledgesFutureRounds() {
        return rewritingMessages(message -> message
                        instanceof
                        RaftMessage.AppendResponse(int term, boolean ok, long match, int hint, long _, UUID dir)
                ? new RaftMessage.AppendResponse(term, ok, match, hint, 1L << 40, dir)
                : message);
    }

    private static SimNode.Bugs rewritingMessages(UnaryOperator<RaftMessage> rewrite) {
        return new SimNode.Bugs() {
            @Override
            public RaftTransport transport(RaftTransport real) {
                return new RaftTransport() {
                    @Override
                    public void start(Receiver receiver) {
                        real.start(receiver);
                    }

                    @Override
                    public void send(int to, RaftMessage message) {
                        real.send(to, rewrite.apply(message));
                    }

                    @Override
                    public void reach(List<Voter> voters) {
                        real.reach(voters);
                    }

                    @Override
                    public Set<Integer> bootstrap() {
                        return real.bootstrap();
                    }
                };
            }
        };
    }

    private static final class NoFsyncDisk extends WrappedDisk {
        NoFsyncDisk(Disk real) {
            super(real);
        }

        @Override
        public DiskFile open(Path path, Mode mode) throws IOException {
            // With a log-end file, the node would notice what it has lost.
            DiskFile file = super.open(path.endsWith("log-end") ? path.resolveSibling("unused") : path, mode);
            // The header of a log file is really fsynced, so that not every run ends with a corrupt file.
            return path.toString().endsWith(".raftlog") ? new NoFsyncFile(file) : file;
        }
    }

    private static final class NoFsyncFile extends WrappedDisk.File {
        private int syncs;

        NoFsyncFile(DiskFile real) {
            super(real);
        }

        @Override
        public void sync() throws IOException {
            if (syncs++ == 0) {
                super.sync();
            }
        }
    }

    private static final class VoteDroppingDisk extends WrappedDisk {
        VoteDroppingDisk(Disk real) {
            super(real);
        }

        @Override
        public DiskFile open(Path path, Mode mode) throws IOException {
            DiskFile file = super.open(path, mode);
            return path.toString().endsWith("quorum-state.tmp") ? new VoteDroppingFile(file) : file;
        }
    }

    /** Writes the vote file as if no vote had been granted. */
    private static final class VoteDroppingFile extends WrappedDisk.File {
        VoteDroppingFile(DiskFile real) {
            super(real);
        }

        @Override
        public void write(ByteBuffer src, long position) throws IOException {
            String text = StandardCharsets.US_ASCII.decode(src).toString();
            String body = text.substring(0, text.indexOf("crc32c=")).replaceAll("votedFor=.*", "votedFor=-1");
            CRC32C crc = new CRC32C();
            crc.update(body.getBytes(StandardCharsets.US_ASCII));
            String whole = body + "crc32c=" + crc.getValue() + "\n";
            super.write(ByteBuffer.wrap(whole.getBytes(StandardCharsets.US_ASCII)), position);
        }
    }
}
