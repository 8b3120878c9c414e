package io.odradek.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.odradek.fuzz.FuzzedParser;
import java.util.List;

/** Fuzzes request framing with a connection's bytes, split into chunks as the network would deliver them. */
public final class FrameParsers {
    private static final int FRAME_BYTES_MAX = 1 << 20;

    /** The direct memory that an assembler may hold: this factor per byte received, plus a fixed allowance. */
    private static final int FACTOR = 5;

    private static final int HELD_AT_LEAST = 20_000;

    private FrameParsers() {}

    public static List<FuzzedParser> all() {
        return List.of(FuzzedParser.of(
                "frames",
                () -> List.of(
                        new byte[] {0, 0, 0, 0, 8, 0, 18, 0, 0, 0, 0, 0, 1},
                        new byte[] {5, 0, 0, 0, 8, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0, 0, 8, 0, 18, 0, 0, 0, 0, 0, 2}),
                FrameParsers::assemble));
    }

    private static void assemble(byte[] input) {
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true, true);
        FrameAssembler assembler = new FrameAssembler(allocator, FRAME_BYTES_MAX, "a test's limit");
        try {
            feed(input, assembler, allocator);
        } catch (BadFrameException e) {
            // The connection would be closed.
        }
        assembler.close();
        if (allocator.metric().usedDirectMemory() > 0) {
            throw new AssertionError("a buffer was leaked");
        }
    }

    /** The first byte is the chunk size. */
    private static void feed(byte[] input, FrameAssembler assembler, UnpooledByteBufAllocator allocator) {
        int chunkSize = input.length == 0 || input[0] == 0 ? input.length : input[0] & 0xff;
        for (int at = 1; at < input.length; at += chunkSize) {
            int length = Math.min(chunkSize, input.length - at);
            assembler.add(allocator.directBuffer(length).writeBytes(input, at, length));
            for (ByteBuf frame = assembler.next(); frame != null; frame = assembler.next()) {
                frame.release();
            }
            long held = allocator.metric().usedDirectMemory();
            if (held > HELD_AT_LEAST + (long) FACTOR * (at + length)) {
                throw new AssertionError(held + " bytes are held for " + (at + length));
            }
        }
    }
}
