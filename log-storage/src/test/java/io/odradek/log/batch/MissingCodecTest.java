package io.odradek.log.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process that may not load native libraries says so, again and again, and does the rest. */
@Timeout(60)
final class MissingCodecTest {

    /** Another process, for in this one they are loaded. Nobody can unpack anything into /proc. */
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

    /** What the other process does. */
    static final class CodecProbe {
        private CodecProbe() {}

        public static void main(String[] arguments) {
            for (int round = 0; round < 2; round++) {
                for (Compression codec : Compression.values()) {
                    try {
                        BoundedByteArray out = new BoundedByteArray(256, 1 << 20);
                        Codecs.compress(codec, ByteBuffer.wrap(new byte[100]), out);
                        int bytes = Codecs.decompress(codec, out.view(), 1 << 20).remaining();
                        System.out.println(codec + (bytes == 100 ? " works" : " fails"));
                    } catch (MalformedRecordException e) {
                        System.out.println(codec + " " + e.reason());
                    }
                }
            }
        }
    }
}
