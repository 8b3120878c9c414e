package io.odradek.fuzz;

import io.odradek.log.io.SimDisk;
import io.odradek.raft.Entry;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import io.odradek.raft.store.LogVisitor;
import io.odradek.raft.store.RaftStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** Fuzzes the parsers of a controller's Raft files: log segments, snapshots, the voter set and the vote. */
final class RaftParsers {
    private static final int SEGMENT_BYTES = 400;
    private static final VoterSet VOTERS =
            new VoterSet(List.of(new io.odradek.raft.RaftStatus.Voter(7, new UUID(1, 2), "c7.example", 9093)));
    private static final Pattern TEXT = Pattern.compile("(?s)(.*\n)crc32c=\\d{1,10}\n");

    private RaftParsers() {}

    static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                        "voter-set",
                        () -> List.of(VoterSetFormat.encode(VOTERS)),
                        input -> {
                            VoterSet voters = VoterSetFormat.decode(input);
                            FuzzInvariants.assertRoundTrip(
                                    voters, VoterSetFormat.decode(VoterSetFormat.encode(voters)));
                        },
                        IllegalArgumentException.class),
                FuzzedParser.of("raft-store", () -> FuzzDisks.files(store()), RaftParsers::open, IOException.class)
                        .within(5_000_000, 100));
    }

    /** An old segment and a new one, a snapshot, a vote. */
    private static SimDisk store() throws IOException {
        SimDisk disk = FuzzDisks.empty();
        RaftStore store = open(disk);
        store.saveVote(2, 7, new UUID(1, 2));
        for (int index = 1; index <= 20; index++) {
            Entry.Kind kind = index == 1 ? Entry.Kind.NO_OP : Entry.Kind.COMMAND;
            store.append(List.of(new Entry(index, 1, kind, new byte[] {1, 2, 3})), index == 1 ? 0 : 1);
            store.sync();
        }
        store.writeSnapshot(10, 1, VOTERS, VOTERS, FuzzInputs.of("state"), 0);
        store.close();
        var _ = RaftStore.directoryId(disk, FuzzDisks.DIRECTORY, () -> new UUID(3, 4));
        return disk;
    }

    private static final class Template {
        static final SimDisk DISK = make();

        private static SimDisk make() {
            try {
                return store();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }

    private static RaftStore open(SimDisk disk) throws IOException {
        return RaftStore.open(disk, FuzzDisks.DIRECTORY, SEGMENT_BYTES, new LogVisitor() {
            @Override
            public void begin(long baseIndex, int baseTerm) {}

            @Override
            public void entry(Entry entry) {}
        });
    }

    private static void open(byte[] input) throws IOException {
        SimDisk disk = FuzzDisks.withReplacedFile(Template.DISK, input, RaftParsers::fixChecksums);
        var _ = RaftStore.directoryId(disk, FuzzDisks.DIRECTORY, () -> new UUID(3, 4));
        RaftStore store = open(disk);
        try {
            var _ = store.read(store.firstIndex(), Long.MAX_VALUE, 1 << 20);
            if (store.snapshotIndex() > 0) {
                var _ = store.readSnapshot();
            }
        } finally {
            store.close();
        }
    }

    private static void fixChecksums(String name, ByteBuffer file) {
        if (name.endsWith(".raftlog")) {
            fixLog(file);
        } else if (name.endsWith(".snapshot")) {
            fixSnapshot(file);
        } else if (name.endsWith(".voters")) {
            fixTrailer(file);
        } else {
            fixText(file);
        }
    }

    /** A 24-byte header that ends with its checksum, then entries that each start with a length and a checksum. */
    private static void fixLog(ByteBuffer file) {
        int head = 24;
        if (file.limit() < head) {
            return;
        }
        FuzzInputs.fixCrc32c(file, head - 4, 0, head - 4);
        for (int at = head; file.limit() - at >= 8; ) {
            int length = file.getInt(at);
            if (length < 0 || length > file.limit() - at - 8) {
                return;
            }
            FuzzInputs.fixCrc32c(file, at + 4, at + 8, at + 8 + length);
            at += 8 + length;
        }
    }

    /** A header with a length-prefixed voter set, then the state, each followed by its checksum. */
    private static void fixSnapshot(ByteBuffer file) {
        int fixed = 32;
        if (file.limit() < fixed) {
            return;
        }
        int voters = file.getInt(fixed - 4);
        if (voters >= 0 && voters <= file.limit() - fixed - 4) {
            FuzzInputs.fixCrc32c(file, fixed + voters, 0, fixed + voters);
        }
        fixTrailer(file);
    }

    private static void fixTrailer(ByteBuffer file) {
        if (file.limit() >= 4) {
            FuzzInputs.fixCrc32c(file, file.limit() - 4, 0, file.limit() - 4);
        }
    }

    private static void fixText(ByteBuffer file) {
        Matcher text = TEXT.matcher(StandardCharsets.ISO_8859_1.decode(file.duplicate()));
        if (text.matches()) {
            CRC32C crc = new CRC32C();
            crc.update(text.group(1).getBytes(StandardCharsets.ISO_8859_1));
            byte[] digits = FuzzInputs.of(Long.toString(crc.getValue()));
            int at = text.end(1) + "crc32c=".length();
            if (digits.length == file.limit() - at - 1) {
                file.put(at, digits);
            }
        }
    }
}
