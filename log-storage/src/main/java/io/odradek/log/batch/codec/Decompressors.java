package io.odradek.log.batch.codec;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Decompresses Snappy and Zstandard with their native libraries, or more slowly in Java on a host that cannot load them, so that every
 * leader can validate batches. A codec's first use loads its library, which blocks. Thread-safe.
 */
public final class Decompressors {
    private Decompressors() {}

    private static boolean loads(Runnable library) {
        try {
            library.run();
            return true;
        } catch (LinkageError | org.xerial.snappy.SnappyError _) {
            return false;
        }
    }

    public static final class Snappy {
        private static final boolean NATIVE = loads(() -> {
            var _ = org.xerial.snappy.Snappy.maxCompressedLength(0);
        });

        private Snappy() {}

        public static int declaredSize(byte[] block) throws IOException {
            return NATIVE
                    ? org.xerial.snappy.Snappy.uncompressedLength(block)
                    : SnappyDecompressor.getUncompressedLength(block, 0);
        }

        /** Returns the size. {@code target} must have room for the {@link #declaredSize}. */
        public static int decompress(byte[] block, byte[] target, int at) throws IOException {
            return NATIVE
                    ? org.xerial.snappy.Snappy.uncompress(block, 0, block.length, target, at)
                    : new SnappyDecompressor().decompress(block, 0, block.length, target, at, target.length - at);
        }
    }

    public static final class Zstd {
        private static final boolean NATIVE = loads(Native::load);

        private Zstd() {}

        public static InputStream open(InputStream compressed) throws IOException {
            return NATIVE
                    ? new ZstdInputStreamNoFinalizer(compressed, RecyclingBufferPool.INSTANCE)
                    : new ZstdInputStream(compressed);
        }
    }
}
