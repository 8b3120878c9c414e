package io.odradek.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.broker.app.Main;
import io.odradek.broker.app.Node;
import io.odradek.it.cluster.ReusableJvm.Message;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The main class of a {@link ReusableJvm}. It exits rather than run a node beside the threads of an earlier one. */
final class ReusableJvmMain {
    /** Bounds what accumulates, such as the buffers that aborted nodes did not release. */
    private static final int NODES_MAX = 40;

    private static final Duration THREAD_EXIT_TIMEOUT = Duration.ofSeconds(4);

    /** The threads that belong to the JVM or a library, and not to a node. */
    private static final Pattern SHARED_THREAD = Pattern.compile(
            "(ForkJoinPool|VirtualThread|.*Poller|Cleaner|Keep-Alive-Timer|Log4j|globalEventExecutor|grpc-"
                    + "|response-input-stream-timeout|odradek-(names|console-(out|err))).*");

    private ReusableJvmMain() {}

    public static void main(String[] args) throws IOException, InterruptedException, ReflectiveOperationException {
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        PrintStream replies = System.out;
        PrintStream testLog = System.err;
        var nodeLog = new NodeOutput();
        System.setOut(new PrintStream(nodeLog, true, UTF_8));
        System.setErr(System.out);
        Set<Thread> ownThreads = Thread.getAllStackTraces().keySet();
        Main.prepareJvm();
        for (int nodes = 1; ; nodes++) {
            String config = requests.readLine();
            nodeLog.appendTo(requests.readLine());
            Main.Started node = Main.start(new String[] {config});
            replies.println(Message.SERVING);
            if (Message.valueOf(requests.readLine()) == Message.STOP) {
                node.end(Node::close);
            } else {
                // Its complaints would hide the end of the log, which a failed test prints.
                nodeLog.appendTo("/dev/null");
                node.end(Node::abort);
            }
            List<String> left = awaitThreads(ownThreads);
            if (!left.isEmpty() || nodes == NODES_MAX) {
                testLog.println(
                        "Not reusing the JVM of " + config + ", its node number " + nodes + "; threads: " + left);
                Runtime.getRuntime().halt(0);
            }
            forgetBuffers("io.netty");
            forgetBuffers("io.grpc.netty.shaded.io.netty");
            replies.println(Message.IDLE);
        }
    }

    /** Returns the names of the node's threads that did not exit in time. */
    private static List<String> awaitThreads(Set<Thread> own) throws InterruptedException {
        List<Thread> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !own.contains(thread)
                        && !SHARED_THREAD.matcher(thread.getName()).matches())
                .toList();
        long deadline = System.nanoTime() + THREAD_EXIT_TIMEOUT.toNanos();
        for (Thread thread : threads) {
            var _ = thread.join(Duration.ofNanos(deadline - System.nanoTime()));
        }
        return threads.stream().filter(Thread::isAlive).map(Thread::getName).toList();
    }

    /** A node need not release its buffers when it ends, and Netty would report them as leaks of the next one. */
    private static void forgetBuffers(String netty) throws ReflectiveOperationException {
        Object detector = read(netty + ".buffer.AbstractByteBuf", "leakDetector", null);
        ((Set<?>) read(netty + ".util.ResourceLeakDetector", "allLeaks", detector)).clear();
    }

    private static Object read(String className, String fieldName, @Nullable Object owner)
            throws ReflectiveOperationException {
        Field field = Class.forName(className).getDeclaredField(fieldName);
        field.setAccessible(true);
        return field.get(owner);
    }

    /** Writes to the log file of the current node. Thread-safe, by its monitor. */
    private static final class NodeOutput extends FilterOutputStream {
        NodeOutput() {
            super(OutputStream.nullOutputStream());
        }

        synchronized void appendTo(String file) throws IOException {
            out.close();
            out = new FileOutputStream(file, true);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }
    }
}
