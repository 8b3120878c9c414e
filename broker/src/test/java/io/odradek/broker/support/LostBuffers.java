package io.odradek.broker.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class when a buffer was collected that nobody had released; an earlier class may
 * have lost it. JUnit finds this by {@code META-INF/services}, for every test of the module.
 */
public final class LostBuffers implements AfterAllCallback {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Pattern LIBRARY_FRAME = Pattern.compile("\\s+(io\\.netty|java\\.base|org\\.junit)[./]");

    /** Where each was touched last, and before. */
    private static final List<String> FOUND = new CopyOnWriteArrayList<>();

    static {
        // Before there is any buffer: their class asks for its detector once.
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new Detectors());
    }

    /** Loses a buffer itself: once that one is found, so are those lost before. */
    @Override
    public void afterAll(ExtensionContext context) {
        // Netty reports the same history only once.
        String onPurpose = "lost on purpose after " + context.getUniqueId();
        leak(onPurpose);
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        do {
            assertTrue(System.nanoTime() < deadline, "the search for lost buffers finds none");
            System.gc();
            // Netty reports what was collected whenever a buffer is made.
            PooledByteBufAllocator.DEFAULT.buffer(1).release();
        } while (!FOUND.removeIf(where -> where.contains(onPurpose)));
        List<String> leaks = List.copyOf(FOUND);
        FOUND.clear();
        assertEquals(List.of(), leaks, "buffers that nobody released");
    }

    private static void leak(String onPurpose) {
        var _ = PooledByteBufAllocator.DEFAULT.buffer(1).touch(onPurpose);
    }

    private static final class Detectors extends ResourceLeakDetectorFactory {
        @SuppressWarnings("deprecation") // There is no other to override.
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

        /** A test runner's last lines show it whole without the frames of libraries. */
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
