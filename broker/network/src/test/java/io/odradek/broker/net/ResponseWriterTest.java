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
import io.odradek.broker.tls.ListenerTls;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests chunked writing on TLS connections. */
final class ResponseWriterTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ChannelHandlerContext context = channel.pipeline().firstContext();
    private final ResponseWriter writer = new ResponseWriter(true, new ConnectionMemory(1 << 30));
    private final List<ReferenceCounted> parts = new ArrayList<>();
    private final ByteArrayOutputStream expected = new ByteArrayOutputStream();
    private final Random random = new Random(1);

    /** Returns its bytes in short reads, as a file may. */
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
    void oneMegabyteWithSurroundingBuffersIsSentInFourChunks() throws IOException {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1 << 20, 2 << 20));
        buffer(80);
        region(1 << 20);
        buffer(3);
        assertEquals(4, sendAll().size());
    }

    @Test
    void partsOfAnySizeKeepTheirOrder() throws IOException {
        for (int round = 0; round < 30; round++) {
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
    void slowClientGetsSmallerChunks() throws IOException {
        region(1 << 20);
        assertTrue(sendAll().stream().allMatch(bytes -> bytes < ListenerTls.MAX_CHUNK_BYTES / 2));
    }

    @Test
    void truncatedRegionFailsTheResponse() {
        Region shortened = new Region(new byte[10], 20);
        writer.send(context, shortened);
        assertThrows(EOFException.class, () -> writer.sendMore(context));
        writer.close();
        assertEquals(0, shortened.refCnt());
    }

    private void buffer(int length) {
        send(Unpooled.buffer(1).writeBytes(randomBytes(length)));
    }

    private void region(int length) {
        send(new Region(randomBytes(length), length));
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        expected.writeBytes(bytes);
        return bytes;
    }

    private void send(ReferenceCounted part) {
        parts.add(part);
        writer.send(context, part);
    }

    /** Verifies the bytes written and returns the sizes of the chunks. */
    private List<Integer> sendAll() throws IOException {
        while (writer.sendMore(context)) {
            context.flush();
        }
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<Integer> sizes = new ArrayList<>();
        for (ByteBuf chunk = channel.readOutbound(); chunk != null; chunk = channel.readOutbound()) {
            sizes.add(chunk.readableBytes());
            sent.writeBytes(ByteBufUtil.getBytes(chunk));
            chunk.release();
        }
        assertArrayEquals(expected.toByteArray(), sent.toByteArray());
        assertTrue(parts.stream().allMatch(part -> part.refCnt() == 0));
        expected.reset();
        return sizes;
    }
}
