package io.odradek.testkit;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import com.sun.management.UnixOperatingSystemMXBean;
import io.odradek.testing.Effort;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Starts, uses and closes clusters, four at a time. {@code -Dodradek.effort=25} is the long run. */
@EnabledOnOs(OS.LINUX)
final class LeakIT {
    /** One of each kind. They load the classes, and start the JDK's own threads. */
    private static final int WARM_UP = 4;

    /** After the warm-up, each kind runs at least once more. */
    private static final int CLUSTERS = WARM_UP + Math.max(WARM_UP, Effort.scale(8));

    private static final long MIB = 1 << 20;
    private static final Pattern THREAD = Pattern.compile("(?m)^#\\d+ \"[^\"]*\"");

    /** The JDK starts these on demand, and keeps them. */
    private static final Pattern JDK_THREAD = Pattern.compile(
            "ForkJoinPool|VirtualThread-|Poller|process reaper|Cleaner|CompletableFutureDelay|delayScheduler");

    @TempDir
    Path directory;

    @Test
    void closedClustersLeaveNoThreadsDescriptorsOrMemory() throws Exception {
        Set<String> initialThreads = threads();
        run(0, WARM_UP);
        KitClients.eventually(() -> initialThreads.containsAll(threads()));
        long heap = heap();
        long descriptors = descriptors();
        long direct = direct();
        long resident = residentOutsideTheJvmPools();

        run(WARM_UP, CLUSTERS);
        KitClients.eventually(() -> initialThreads.containsAll(threads()) && descriptors() <= descriptors);
        Set<String> newThreads = threads();
        newThreads.removeAll(initialThreads);
        // Before the heap is measured: a garbage collection closes some leaked descriptors.
        long newDescriptors = descriptors() - descriptors;
        long heapGrowth = heap() - heap;
        long directGrowth = direct() - direct;
        long residentGrowth = residentOutsideTheJvmPools() - resident;
        String growth = "Growth after %d clusters: %d descriptors; heap %d KiB, direct %d KiB, other resident %d KiB"
                .formatted(CLUSTERS, newDescriptors, heapGrowth >> 10, directGrowth >> 10, residentGrowth >> 10);
        System.out.println(growth);
        // The limits do not depend on the number of clusters, so the long run finds small leaks.
        assertAll(
                () -> assertEquals(Set.of(), newThreads),
                () -> assertTrue(newDescriptors <= 0, growth),
                () -> assertTrue(heapGrowth < 8 * MIB, growth),
                () -> assertTrue(directGrowth < 32 * MIB, growth),
                () -> assertTrue(residentGrowth < 512 * MIB, growth));
    }

    private static void run(int from, int to) throws Exception {
        try (var pool = Executors.newFixedThreadPool(4)) {
            var runs = new ArrayList<Future<List<String>>>();
            for (int i = from; i < to; i++) {
                int kind = i % WARM_UP;
                runs.add(pool.submit(() -> useCluster(kind)));
            }
            for (var run : runs) {
                assertEquals(List.of("value"), run.get());
            }
        }
    }

    private static List<String> useCluster(int kind) throws Exception {
        var builder = OdradekCluster.builder().brokers(kind == 0 ? 3 : 1).topic("t", 2);
        if (kind == 1) {
            builder.sasl("PLAIN").tls();
        }
        try (var cluster = builder.start()) {
            KitClients.send(cluster.clientConfig(), "t", "value");
            if (kind == 0) {
                cluster.leader("t", 0).kill();
            } else if (kind == 2) {
                cluster.groupCoordinator("g").restart();
            }
            List<String> values = KitClients.readAll(cluster.clientConfig(), "t");
            if (kind == 3) {
                cluster.nextRequests("Fetch", 1).dropResponse();
                cluster.broker(1).fillDisk();
            }
            return values;
        }
    }

    /** Ids and names, from a dump because only that has the virtual threads. */
    private Set<String> threads() throws Exception {
        Path dump = directory.resolve("threads");
        Files.deleteIfExists(dump);
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), ThreadDumpFormat.TEXT_PLAIN);
        var threads = new TreeSet<String>();
        THREAD.matcher(Files.readString(dump)).results().forEach(thread -> threads.add(thread.group()));
        assertTrue(threads.size() > 2, "The format of thread dumps has changed");
        threads.removeIf(thread -> JDK_THREAD.matcher(thread).find());
        return threads;
    }

    private static long descriptors() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getOpenFileDescriptorCount();
    }

    private static long heap() {
        // Twice, because the first collection only hands some objects to cleaners.
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long direct() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    /** Includes what Netty allocates with malloc, which no MXBean counts, but also the allocator's free space. */
    private static long residentOutsideTheJvmPools() throws Exception {
        String line = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(status -> status.startsWith("VmRSS:"))
                .findFirst()
                .orElseThrow();
        var memory = ManagementFactory.getMemoryMXBean();
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024
                - memory.getHeapMemoryUsage().getCommitted()
                - memory.getNonHeapMemoryUsage().getCommitted();
    }
}
