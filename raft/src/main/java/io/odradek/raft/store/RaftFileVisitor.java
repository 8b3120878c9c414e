package io.odradek.raft.store;

import io.odradek.raft.Entry;
import io.odradek.raft.quorum.VoterSet;
import java.nio.ByteBuffer;

/** Receives the content of one file of a Raft store, in file order; see {@link RaftFileScanner}. */
public interface RaftFileVisitor {
    /** Where something is stored, in bytes, and its CRC32C. */
    record Extent(long position, long bytes, long crc) {}

    /** The header of a log segment. */
    void segment(long firstIndex);

    void entry(Entry entry, Extent extent);

    /**
     * A snapshot whose checksum is valid.
     *
     * @param voters empty in a static quorum
     */
    void snapshot(long index, int term, VoterSet voters, ByteBuffer state, Extent extent);

    /** The voters that a static quorum stores beside a snapshot. */
    void staticVoters(VoterSet voters, Extent extent);

    /** @param problem a lower-case clause that names the position */
    void problem(String problem);

    /** The file ends with bytes that are no entry; {@link #problem} follows. */
    void trailingBytes(long bytes);
}
