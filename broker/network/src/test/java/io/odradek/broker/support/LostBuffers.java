package io.odradek.broker.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class if a Netty buffer was garbage-collected without being released; an earlier class may have leaked
 * it. JUnit registers this extension through {@code META-INF/services} for every test of the module.
 */
public final class LostBuffers implements AfterAllCallback {
    /** Not a deadline: a JVM at idle priority may get no CPU time for minutes. */
    private static final int COLLECTIONS_MAX = 200;

    private static final Pattern LIBRARY_FRAME = Pattern.compile("\\s+(io\\.netty|java\\.base|org\\.junit)[./]");

    /** The access records of each leaked buffer. */
    private static final List<String> FOUND = new CopyOnWriteArrayList<>();

    static {
        // Must run before any buffer exists, because the buffer class obtains its detector only once.
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new Detectors());
    }

    /** Leaks a buffer on purpose: once that leak is reported, so are all earlier ones. */
    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        // Netty reports identical access records only once.
        String onPurpose = "lost on purpose after " + context.getUniqueId();
        leak(onPurpose);
        int collections = 0;
        do {
            assertTrue(collections < COLLECTIONS_MAX, "the leak detector did not report the deliberate leak");
            System.gc();
            Thread.sleep(collections++); // Another thread enqueues the collected references.
            // Netty reports leaks whenever a buffer is allocated.
            PooledByteBufAllocator.DEFAULT.buffer(1).release();
        } while (!FOUND.removeIf(where -> where.contains(onPurpose)));
        List<String> leaks = List.copyOf(FOUND);
        FOUND.clear();
        assertEquals(List.of(), leaks, "leaked buffers");
    }

    private static void leak(String onPurpose) {
        var _ = PooledByteBufAllocator.DEFAULT.buffer(1).touch(onPurpose);
    }

    private static final class Detectors extends ResourceLeakDetectorFactory {
        @SuppressWarnings("deprecation") // There is no other method to override.
        @Override
        public <T> ResourceLeakDetector<T> newResourceLeakDetector(
                Class<T> resource, int samplingInterval, long maxActive) {
            return new Detector<>(resource, samplingInterval);
        }
    }

    private static final class Detector<T> extends ResourceLeakDetector<T> {
        Detector(Class<?> resource, int samplingInterval) {
            super(resource, samplingInterval);
        }

        @Override
        protected boolean needReport() {
            return true;
        }

        @Override
        protected void reportTracedLeak(String resource, String records) {
            FOUND.add(resource + withoutLibraryFrames(records));
        }

        /** Removes library frames, so that the report fits into the last lines of a test runner's output. */
        private static String withoutLibraryFrames(String records) {
            return records.lines()
                    .filter(line -> !LIBRARY_FRAME.matcher(line).lookingAt())
                    .collect(Collectors.joining("\n"));
        }

        @Override
        protected void reportUntracedLeak(String resource) {
            FOUND.add(resource);
        }
    }
}
