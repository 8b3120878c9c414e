package io.odradek.http.server;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Blocker;
import org.jspecify.annotations.Nullable;

/** The body of a request, which can be read once. Failures are thrown as {@link HttpError}. Confined to its request. */
public final class RequestBody {
    private static final int CHUNK_BYTES = 8192;
    private static final int FIRST_BUFFER_BYTES = 384 << 10;
    private static final int TRANSCODING_BYTES_PER_BYTE = 6;

    /** So that a few large uploads cannot block ordinary requests. The limit on requests bounds this memory. */
    private static final int UNCHARGED_BYTES = 16 << 10;

    private final Request request;
    private final HttpLimits limits;
    private final Admission.Ticket ticket;
    private @Nullable InputStream decoded;
    private IntConsumer onReceived = _ -> {};
    private long receivedBytes;
    private boolean ended;

    RequestBody(Request request, HttpLimits limits, Admission.Ticket ticket) {
        this.request = request;
        this.limits = limits;
        this.ticket = ticket;
    }

    static boolean isPresent(Request request) {
        return request.getLength() > 0 || request.getHeaders().contains("Transfer-Encoding");
    }

    /** The whole body, decompressed. It is charged to the server's body memory as it arrives. */
    public byte[] bytes() throws IOException {
        return readAll(open(true));
    }

    /** The whole body, decoded by its byte order mark, else by its declared charset, else as UTF-8. */
    public String text() throws IOException {
        return BodyText.decode(bytes(), request.getHeaders().get("Content-Type"));
    }

    /** The body as it arrives, decompressed. Only the idle timeout applies, so the reader must bound what it keeps. */
    public InputStream stream() throws IOException {
        return open(false);
    }

    /**
     * The whole body in UTF-8, for a handler that has its own memory budget. The reader must check that it is UTF-8.
     *
     * @param reserve is told before the buffer grows by this many bytes, and may throw {@link HttpError}
     */
    public ByteBuffer utf8Bytes(LongConsumer reserve) throws IOException {
        InputStream in = open(true);
        // A declared length is not trusted with more memory than the first buffer. The extra byte finds the end.
        long expected = request.getLength() + 1;
        byte[] body = new byte[0];
        int length = 0;
        for (int n = 0; n >= 0; n = in.read(body, length, body.length - length)) {
            length += n;
            if (length > limits.maxBodyBytes()) {
                throw tooLarge(" after decompression");
            }
            if (length == body.length) {
                long size = expected > length
                        ? Math.min(expected, Math.max(FIRST_BUFFER_BYTES, 2L * length))
                        : Math.min(limits.maxBodyBytes() + 1L, Math.max(CHUNK_BYTES, 2L * length));
                reserve.accept(size - length);
                body = Arrays.copyOf(body, (int) size);
            }
        }
        String contentType = request.getHeaders().get("Content-Type");
        if (BodyText.isPlainUtf8(length == 0 ? -1 : Byte.toUnsignedInt(body[0]), contentType)) {
            return ByteBuffer.wrap(body, 0, length);
        }
        reserve.accept((long) TRANSCODING_BYTES_PER_BYTE * length);
        return ByteBuffer.wrap(
                BodyText.decode(Arrays.copyOf(body, length), contentType).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Like {@link #stream}, in UTF-8, which the reader must check. A body with a byte order mark or in another charset
     * is read as a whole first.
     */
    public InputStream utf8Stream() throws IOException {
        String contentType = request.getHeaders().get("Content-Type");
        PushbackInputStream in = new PushbackInputStream(open(false));
        int first = in.read();
        if (first >= 0) {
            in.unread(first);
        }
        return BodyText.isPlainUtf8(first, contentType)
                ? in
                : new ByteArrayInputStream(
                        BodyText.decode(readAll(in), contentType).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the next read of the body is known not to wait for the client. */
    public boolean isReady() {
        return ended || (decoded instanceof Received received && received.poll() != null);
    }

    /** The listener is told of bytes before they are used. It may block, or throw {@link HttpError}. */
    void onReceived(IntConsumer listener) {
        onReceived = listener;
    }

    long receivedBytes() {
        return receivedBytes;
    }

    boolean hasUnreadBytes() {
        return isPresent(request) && !ended;
    }

    /** Frees the decompressor's native memory, and the connection's buffer. */
    void release() throws IOException {
        if (decoded != null) {
            decoded.close();
        }
    }

    private byte[] readAll(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
            if (n > limits.maxBodyBytes() - body.size()) {
                throw tooLarge(" after decompression");
            }
            ticket.reserve(Math.clamp((long) body.size() + n - UNCHARGED_BYTES, 0, n));
            body.write(chunk, 0, n);
        }
        return body.toByteArray();
    }

    private InputStream open(boolean bounded) throws IOException {
        if (bounded && request.getLength() > limits.maxBodyBytes()) {
            throw tooLarge("");
        }
        if (decoded != null) {
            throw new IllegalStateException("The request body has been read already");
        }
        String encoding = String.join(",", request.getHeaders().getValuesList("Content-Encoding"));
        decoded = switch (encoding.strip().toLowerCase(Locale.ROOT)) {
            case "", "identity" -> new Received(bounded);
            case "gzip", "x-gzip" -> Gunzip.open(new Received(bounded));
            default ->
                throw new HttpError(
                        415, "Content-Encoding " + HttpError.quote(encoding) + " is not supported; use gzip or none.");
        };
        return decoded;
    }

    private HttpError tooLarge(String when) {
        return new HttpError(
                413, "The request body exceeds the limit of " + limits.maxBodyBytes() + " bytes" + when + ".");
    }

    /** The bytes from the connection. Closing it leaves the connection alone. */
    private final class Received extends InputStream {
        private final long startNanos = System.nanoTime();
        private final boolean bounded;
        private Content.@Nullable Chunk chunk;

        Received(boolean bounded) {
            this.bounded = bounded;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            int n = receive(buffer, offset, length);
            ended = n < 0;
            receivedBytes += Math.max(n, 0);
            onReceived.accept(n);
            if (bounded && receivedBytes > limits.maxBodyBytes()) {
                throw tooLarge("");
            }
            if (bounded
                    && System.nanoTime() - startNanos > limits.transferTimeout().toNanos()) {
                throw new HttpError(
                        408,
                        "The request body took more than "
                                + limits.transferTimeout().toMillis() + " ms.");
            }
            return n;
        }

        @Override
        public void close() {
            if (chunk != null) {
                chunk.release();
                chunk = Content.Chunk.next(chunk);
            }
        }

        /** The chunk with the next bytes, the end or a failure; null if none has arrived. */
        Content.@Nullable Chunk poll() {
            while (chunk == null || !(chunk.hasRemaining() || chunk.isLast() || Content.Chunk.isFailure(chunk))) {
                close();
                chunk = request.read();
                if (chunk == null) {
                    break;
                }
            }
            return chunk;
        }

        private int receive(byte[] buffer, int offset, int length) {
            try {
                Content.Chunk next = poll();
                for (; next == null; next = poll()) {
                    try (Blocker.Runnable arrived = Blocker.runnable()) {
                        request.demand(arrived);
                        arrived.block();
                    }
                }
                if (Content.Chunk.isFailure(next)) {
                    throw new IOException(next.getFailure());
                }
                int n = next.hasRemaining() ? next.get(buffer, offset, length) : -1;
                if (!next.hasRemaining()) {
                    close();
                }
                return n;
            } catch (IOException | RuntimeException e) {
                if (e.getCause() instanceof TimeoutException) {
                    throw new HttpError(
                            408,
                            "The request body stalled for "
                                    + limits.idleTimeout().toMillis() + " ms.");
                }
                throw new HttpError(400, "The request body is incomplete, or its chunked encoding is invalid.");
            }
        }
    }

    /** The JDK's class calls {@code read} recursively for each empty member, so their number must be limited. */
    private static final class Gunzip extends GZIPInputStream {
        private static final int MAX_EMPTY_MEMBERS = 16;

        private int depth;

        private Gunzip(InputStream in) throws IOException {
            super(in, CHUNK_BYTES);
        }

        static InputStream open(InputStream in) throws IOException {
            try {
                return new Gunzip(in);
            } catch (ZipException | EOFException e) {
                throw invalid();
            }
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                if (++depth > MAX_EMPTY_MEMBERS) {
                    throw invalid();
                }
                return super.read(buffer, offset, length);
            } catch (ZipException | EOFException e) {
                throw invalid();
            } finally {
                depth--;
            }
        }

        private static HttpError invalid() {
            return new HttpError(400, "The request has Content-Encoding gzip, but its body is not valid gzip data.");
        }
    }
}
