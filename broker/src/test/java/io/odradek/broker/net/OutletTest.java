package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCounted;
import io.odradek.broker.tls.Tls;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Where TLS encrypts. */
final class OutletTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ChannelHandlerContext context = channel.pipeline().firstContext();
    private final Outlet outlet = new Outlet(true);
    private final List<ReferenceCounted> parts = new ArrayList<>();
    private final ByteArrayOutputStream meant = new ByteArrayOutputStream();
    private final Random random = new Random(1);

    /** Gives its bytes in small pieces, as a file may. */
    private static final class Region extends DefaultFileRegion implements ReadableRegion {
        private final byte[] bytes;

        Region(byte[] bytes, int claimed) {
            super(new File("never opened"), 0, claimed);
            this.bytes = bytes;
        }

        @Override
        public int read(ByteBuffer target, long from) {
            int length = (int) Math.min(Math.min(target.remaining(), 50_000), bytes.length - from);
            target.put(bytes, (int) from, length);
            return length == 0 ? -1 : length;
        }
    }

    @Test
    void aMegabyteAndWhatStandsAroundItLeaveInFourPortions() throws IOException {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1 << 20, 2 << 20));
        buffer(80);
        region(1 << 20);
        buffer(3);
        assertEquals(4, sendAll().size());
    }

    @Test
    void partsOfAnySizeKeepTheirOrder() throws IOException {
        for (int answer = 0; answer < 30; answer++) {
            for (int part = random.nextInt(8); part >= 0; part--) {
                int bytes = random.nextInt(3) == 0 ? random.nextInt(2) : random.nextInt(300_000);
                if (random.nextBoolean()) {
                    buffer(bytes);
                } else {
                    region(bytes);
                }
            }
            sendAll();
        }
    }

    @Test
    void aClientWithLittleRoomGetsSmallerPortions() throws IOException {
        region(1 << 20);
        assertTrue(sendAll().stream().allMatch(bytes -> bytes < Tls.PORTION_BYTES / 2));
    }

    @Test
    void aRegionThatWasShortenedEndsTheAnswer() {
        Region shortened = new Region(new byte[10], 20);
        outlet.send(context, shortened);
        assertThrows(EOFException.class, () -> outlet.sendMore(context));
        outlet.close();
        assertEquals(0, shortened.refCnt());
    }

    private void buffer(int length) {
        send(Unpooled.buffer(1).writeBytes(some(length)));
    }

    private void region(int length) {
        send(new Region(some(length), length));
    }

    private byte[] some(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        meant.writeBytes(bytes);
        return bytes;
    }

    private void send(ReferenceCounted part) {
        parts.add(part);
        outlet.send(context, part);
    }

    /** Checks what has left, and returns the sizes in which it did. */
    private List<Integer> sendAll() throws IOException {
        while (outlet.sendMore(context)) {
            context.flush();
        }
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<Integer> sizes = new ArrayList<>();
        for (ByteBuf portion = channel.readOutbound(); portion != null; portion = channel.readOutbound()) {
            sizes.add(portion.readableBytes());
            sent.writeBytes(ByteBufUtil.getBytes(portion));
            portion.release();
        }
        assertArrayEquals(meant.toByteArray(), sent.toByteArray());
        assertTrue(parts.stream().allMatch(part -> part.refCnt() == 0));
        meant.reset();
        return sizes;
    }
}
