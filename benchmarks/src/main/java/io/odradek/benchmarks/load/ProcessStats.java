package io.odradek.benchmarks.load;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads a process's CPU time and memory, from /proc and with jcmd. */
public final class ProcessStats {
    private static final double TICKS_PER_SECOND =
            Double.parseDouble(Command.of("getconf", "CLK_TCK").run().ok().strip());

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)");

    private ProcessStats() {}

    /** User and system time so far. */
    public static double cpuSeconds(long pid) {
        return cpuSeconds(read(pid, "stat"));
    }

    /** Returns the user and system time in the {@code stat} file of a process or a thread. */
    static double cpuSeconds(String stat) {
        // The second field, the program's name in parentheses, may contain anything.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    /** Returns the resident set size. */
    public static double residentMiB(long pid) {
        return read(pid, "status")
                        .lines()
                        .filter(l -> l.startsWith("VmRSS:"))
                        .mapToLong(l -> Long.parseLong(l.replaceAll("\\D", "")))
                        .findFirst()
                        .orElseThrow()
                / 1024.0;
    }

    /** Runs a full garbage collection in a JVM, and returns the size of the objects that survive it. */
    public static long liveHeapBytes(long pid) {
        String jcmd = Path.of(Command.currentJava()).resolveSibling("jcmd").toString();
        String histogram = Command.of(jcmd, String.valueOf(pid), "GC.class_histogram")
                .run()
                .ok();
        var total = HISTOGRAM_TOTAL.matcher(histogram);
        if (!total.find()) {
            throw new IllegalStateException("No total in the class histogram of process " + pid + ": " + histogram);
        }
        return Long.parseLong(total.group(1));
    }

    /** Returns the heap bytes that all threads of a JVM have allocated so far. The first call starts its local JMX agent. */
    @SuppressWarnings("BanJNDI") // The address is that of the local agent of a node that the benchmark started.
    public static long allocatedBytes(long pid) throws IOException, AttachNotSupportedException {
        VirtualMachine jvm = VirtualMachine.attach(String.valueOf(pid));
        try (var jmx = JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()))) {
            return ManagementFactory.getPlatformMXBean(jmx.getMBeanServerConnection(), ThreadMXBean.class)
                    .getTotalThreadAllocatedBytes();
        } finally {
            jvm.detach();
        }
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", String.valueOf(pid), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
