package io.odradek.log.s3;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.sync.RequestBody;

/** The content of a PUT. The SDK can read it any number of times, without copying it first or changing the buffers. */
final class UploadBody {
    private final List<ByteBuffer> buffers;

    UploadBody(List<ByteBuffer> buffers) {
        this.buffers = buffers;
    }

    RequestBody requestBody() {
        long length = buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        return RequestBody.fromContentProvider(() -> new BufferStream(buffers), length, "application/octet-stream");
    }

    /** Returns the checksum in Base64. */
    String crc32c() {
        var crc = new CRC32C();
        buffers.forEach(buffer -> crc.update(buffer.duplicate()));
        int value = (int) crc.getValue();
        return Base64.getEncoder()
                .encodeToString(
                        new byte[] {(byte) (value >> 24), (byte) (value >> 16), (byte) (value >> 8), (byte) value});
    }

    /** Returns the digest in Base64. */
    String md5() {
        try {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            buffers.forEach(buffer -> md5.update(buffer.duplicate()));
            return Base64.getEncoder().encodeToString(md5.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM has no MD5", e);
        }
    }

    private static final class BufferStream extends InputStream {
        private final Queue<ByteBuffer> rest = new ArrayDeque<>();

        BufferStream(List<ByteBuffer> buffers) {
            buffers.stream().filter(ByteBuffer::hasRemaining).forEach(buffer -> rest.add(buffer.duplicate()));
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            ByteBuffer buffer = rest.peek();
            if (buffer == null) {
                return length == 0 ? 0 : -1;
            }
            int count = Math.min(length, buffer.remaining());
            buffer.get(target, offset, count);
            if (!buffer.hasRemaining()) {
                rest.remove();
            }
            return count;
        }
    }
}
