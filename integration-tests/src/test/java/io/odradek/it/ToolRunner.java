package io.odradek.it;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs many commands in sequence in one process: Apache Kafka's or ours, whichever are on the class path. It depends
 * only on the JDK.
 *
 * <p>The first argument is the input file, with two lines per command: the main class, and its arguments separated by
 * U+001F. A class name prefixed with a question mark is rerun until it reports that no reassignment is in progress. The
 * second argument is the output file, which gets for each command a line with the exit status and the lengths of stdout
 * and stderr, followed by both.
 */
final class ToolRunner {
    private static final long TIMEOUT_SECONDS = 40;
    private static final int TIMED_OUT = -1;
    private static final String NO_REASSIGNMENTS = "No partition reassignments found.";
    private static final int ROUNDS_MAX = 100;
    private static final long ROUND_MS = 100;
    private static final String LAUNCHER = "io.odradek.tools.cli.Launcher";

    private ToolRunner() {}

    public static void main(String[] args) throws Exception {
        List<String> lines = Files.readAllLines(Path.of(args[0]));
        var outputs = new StringBuilder();
        for (int i = 0; i + 1 < lines.size(); i += 2) {
            String arguments = lines.get(i + 1);
            String[] each = arguments.isEmpty() ? new String[0] : arguments.split("\u001f", -1);
            String tool = lines.get(i);
            String output = run(tool.replace("?", ""), each);
            for (int more = 0; tool.startsWith("?") && !output.contains(NO_REASSIGNMENTS); more++) {
                if (more == ROUNDS_MAX) {
                    throw new IllegalStateException("the reassignments did not finish: " + output);
                }
                Thread.sleep(ROUND_MS);
                output = run(tool.replace("?", ""), each);
            }
            outputs.append(output);
        }
        Files.writeString(Path.of(args[1]), outputs);
        Runtime.getRuntime().halt(0);
    }

    private static String run(String tool, String... args) throws Exception {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        PrintStream realOut = System.out;
        PrintStream realErr = System.err;
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        int status;
        try {
            status = status(tool, args);
        } finally {
            System.out.flush();
            System.err.flush();
            System.setOut(realOut);
            System.setErr(realErr);
        }
        String stdout = out.toString(StandardCharsets.UTF_8);
        String stderr = err.toString(StandardCharsets.UTF_8);
        return "%d %d %d%n%s%s%n".formatted(status, stdout.length(), stderr.length(), stdout, stderr);
    }

    /** Does what the command's main method does, except for exiting the process. */
    private static int runOurTool(String tool, String... args) throws ReflectiveOperationException {
        Constructor<?> command = Class.forName(tool).getDeclaredConstructor();
        String[] given = args;
        if (tool.endsWith(".ConfigsCommand")) {
            Method normalised =
                    Class.forName("io.odradek.tools.configs.Entities").getDeclaredMethod("normalised", String[].class);
            normalised.setAccessible(true);
            given = (String[]) normalised.invoke(null, (Object) args);
        }
        Method run = Class.forName(LAUNCHER)
                .getMethod("run", Callable.class, PrintWriter.class, PrintWriter.class, String[].class);
        return (int) run.invoke(
                null,
                command.newInstance(),
                new PrintWriter(System.out, true, StandardCharsets.UTF_8),
                new PrintWriter(System.err, true, StandardCharsets.UTF_8),
                given);
    }

    /** Replaces Kafka's exit procedure with one that reports the status and then parks the calling thread forever. */
    private static void interceptExit(SynchronousQueue<Integer> exitStatus) throws ReflectiveOperationException {
        Class<?> exit = Class.forName("org.apache.kafka.common.utils.internals.Exit");
        Class<?> procedure = Class.forName("org.apache.kafka.common.utils.internals.Exit$Procedure");
        Object stop = Proxy.newProxyInstance(procedure.getClassLoader(), new Class<?>[] {procedure}, (_, _, with) -> {
            exitStatus.put((Integer) with[0]);
            new CountDownLatch(1).await();
            return null;
        });
        exit.getMethod("setExitProcedure", procedure).invoke(null, stop);
    }

    private static int runApacheTool(String tool, String... args) throws ReflectiveOperationException {
        try {
            Class.forName(tool).getMethod("main", String[].class).invoke(null, (Object) args);
            return 0;
        } catch (InvocationTargetException e) {
            e.getTargetException().printStackTrace();
            return 1;
        }
    }

    private static int status(String tool, String... args) throws Exception {
        var exitStatus = new SynchronousQueue<Integer>();
        boolean ours = tool.startsWith("io.odradek");
        if (!ours) {
            interceptExit(exitStatus);
        }
        Thread.ofPlatform().daemon().start(() -> {
            try {
                exitStatus.put(ours ? runOurTool(tool, args) : runApacheTool(tool, args));
            } catch (ReflectiveOperationException | InterruptedException e) {
                throw new IllegalStateException(tool, e);
            }
        });
        Integer status = exitStatus.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return status == null ? TIMED_OUT : status;
    }
}
