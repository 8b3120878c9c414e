package io.odradek.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Emulates a process for one run of a tool's main method in this JVM. The tool's thread, and the threads that it starts,
 * have their own standard streams, system properties and shutdown hooks, so tools can run concurrently. The public
 * methods are only for the classes that {@link ToolLoader} has rewritten.
 */
public final class ToolProcess {
    private static final InheritableThreadLocal<ToolProcess> CURRENT = new InheritableThreadLocal<>();

    private final Properties properties = (Properties) System.getProperties().clone();
    private final List<Thread> shutdownHooks = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
    private final PrintStream err = new PrintStream(errBytes, true, UTF_8);
    private final InputStream in;
    private final PrintStream out;
    private final FileDescriptor outDescriptor;

    /** The member of the JDK that a method replaces, with its parameter descriptors if it is a method. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Replaces {
        String value();
    }

    /** Unwinds a thread that called {@code System.exit}. */
    private static final class Exited extends Error {
        private static final long serialVersionUID = 1;
    }

    private ToolProcess(JavaLaunch launch, String input, FileOutputStream stdout) throws IOException {
        properties.putAll(launch.properties());
        in = new ByteArrayInputStream(input.getBytes(UTF_8));
        out = new PrintStream(stdout, true, UTF_8);
        outDescriptor = stdout.getFD();
    }

    static Command.Result run(JavaLaunch launch, String shown, String input, Duration deadline)
            throws IOException, InterruptedException {
        // A file, because the console consumer writes to the descriptor.
        Path file = Files.createTempFile("tool", ".out");
        try (var stdout = new FileOutputStream(file.toFile())) {
            var process = new ToolProcess(launch, input, stdout);
            Thread main = Thread.ofPlatform().name("main").daemon().unstarted(() -> process.execute(launch));
            main.setContextClassLoader(ToolLoader.of(launch.classPath()));
            main.start();
            try {
                int status = process.status.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
                return new Command.Result(shown, status, text(file), process.errBytes.toString(UTF_8));
            } catch (TimeoutException e) {
                throw Command.stillRunning(deadline, shown, text(file) + process.errBytes.toString(UTF_8));
            } catch (ExecutionException e) {
                throw new AssertionError("cannot run " + shown, e);
            } finally {
                if (!process.status.isDone()) {
                    main.interrupt();
                }
            }
        } finally {
            Files.delete(file);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }

    private void execute(JavaLaunch launch) {
        CURRENT.set(this);
        try {
            var main = ToolLoader.of(launch.classPath())
                    .loadClass(launch.mainClass())
                    .getDeclaredMethod("main", String[].class);
            main.setAccessible(true);
            main.invoke(null, (Object) launch.args().toArray(String[]::new));
            shutDown(0);
        } catch (InvocationTargetException e) {
            if (!status.isDone()) {
                e.getTargetException().printStackTrace(err);
                shutDown(1);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            status.completeExceptionally(e);
        }
    }

    private void shutDown(int exitStatus) {
        List<Thread> hooks = List.copyOf(shutdownHooks);
        shutdownHooks.clear();
        hooks.forEach(Thread::start);
        try {
            for (Thread hook : hooks) {
                hook.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Whatever the tool prints while its stack unwinds, a process would not have printed.
        out.close();
        err.close();
        status.complete(exitStatus);
    }

    private static ToolProcess current() {
        return Objects.requireNonNull(CURRENT.get(), "this thread was not started by a tool");
    }

    /** Threads of the JDK's shared pools belong to no tool. */
    @Replaces("java/lang/System.getProperties()")
    public static Properties properties() {
        ToolProcess process = CURRENT.get();
        return process == null ? System.getProperties() : process.properties;
    }

    @Replaces("java/lang/System.getProperty(Ljava/lang/String;)")
    public static @Nullable String property(String key) {
        return properties().getProperty(key);
    }

    @Replaces("java/lang/System.getProperty(Ljava/lang/String;Ljava/lang/String;)")
    public static String property(String key, String fallback) {
        return properties().getProperty(key, fallback);
    }

    @Replaces("java/lang/System.setProperty(Ljava/lang/String;Ljava/lang/String;)")
    public static @Nullable String setProperty(String key, String value) {
        return (String) current().properties.setProperty(key, value);
    }

    @Replaces("java/lang/System.in")
    public static InputStream in() {
        return current().in;
    }

    @Replaces("java/lang/System.out")
    public static PrintStream out() {
        return current().out;
    }

    @Replaces("java/lang/System.err")
    public static PrintStream err() {
        return current().err;
    }

    @Replaces("java/io/FileDescriptor.out")
    public static FileDescriptor outDescriptor() {
        return current().outDescriptor;
    }

    @Replaces("java/lang/Runtime.addShutdownHook(Ljava/lang/Thread;)")
    public static void addShutdownHook(Runtime unused, Thread hook) {
        current().shutdownHooks.add(hook);
    }

    @Replaces("java/lang/Runtime.removeShutdownHook(Ljava/lang/Thread;)")
    public static boolean removeShutdownHook(Runtime unused, Thread hook) {
        return current().shutdownHooks.remove(hook);
    }

    @Replaces("java/lang/Runtime.halt(I)")
    public static void halt(Runtime unused, int status) {
        current().shutdownHooks.clear();
        exit(status);
    }

    @Replaces("java/lang/System.exit(I)")
    public static void exit(int status) {
        current().shutDown(status);
        throw new Exited();
    }
}
