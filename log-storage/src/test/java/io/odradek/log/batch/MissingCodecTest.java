package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that a process which cannot load native libraries reports this on every use, and that the other codecs still
 * work.
 */
@Timeout(60)
final class MissingCodecTest {

    /** Uses a child process, because this one has loaded the libraries. They cannot be extracted into /proc. */
    @Test
    void codecsWithoutTheirLibraryAreRejectedAndOthersWork() throws Exception {
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=/proc",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CodecProbe.class.getName())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        assertEquals(
                List.of(
                        "NONE works",
                        "GZIP works",
                        "SNAPPY UNUSABLE_CODEC",
                        "LZ4 works",
                        "ZSTD UNUSABLE_CODEC",
                        "NONE works",
                        "GZIP works",
                        "SNAPPY UNUSABLE_CODEC",
                        "LZ4 works",
                        "ZSTD UNUSABLE_CODEC"),
                output.lines().toList());
    }

    /** The main class of the child process. */
    static final class CodecProbe {
        private CodecProbe() {}

        public static void main(String[] arguments) {
            for (int round = 0; round < 2; round++) {
                for (Compression codec : Compression.values()) {
                    try {
                        BoundedByteArray out = new BoundedByteArray(256, 1 << 20);
                        Codecs.compress(codec, ByteBuffer.wrap(new byte[100]), out);
                        int bytes =
                                Codecs.decompress(codec, out.view(), 1 << 20).remaining();
                        System.out.println(codec + (bytes == 100 ? " works" : " fails"));
                    } catch (MalformedRecordException e) {
                        System.out.println(codec + " " + e.reason());
                    }
                }
            }
        }
    }
}
