package io.odradek.it.migrate;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs a distribution's mirroring commands for one source and one target cluster.
 *
 * @param source the source cluster's bootstrap servers
 */
public record MirrorCommands(Distribution dist, String source, String target) {
    public static MirrorCommands of(ProcessCluster source, ProcessCluster target) {
        return new MirrorCommands(Distribution.underTest(), source.bootstrap(), target.bootstrap());
    }

    public MirrorCommands reversed() {
        return new MirrorCommands(dist, /* source= */ target, /* target= */ source);
    }

    public Command.Result verify(String... more) {
        return run("kafka-verify-mirror.sh", more);
    }

    public Command.Result switchOver(String... more) {
        return run("kafka-switch-mirror.sh", more);
    }

    /**
     * Writes the shipped migration configuration, in which the source is "old"; {@code more} lines override its values.
     */
    public Path migration(Path file, int replicas, String... more) throws IOException {
        String shipped = shipped("connect-mirror-migrate.properties").replace("factor = 3", "factor = " + replicas);
        return Files.writeString(file, shipped + String.join("\n", more));
    }

    /** Returns a shipped file from {@code config}, with the addresses of these clusters. */
    public String shipped(String name) throws IOException {
        return Files.readString(dist.home().resolve("config").resolve(name))
                .replace("localhost:9092", source)
                .replace("localhost:19092", target);
    }

    /** Starts MirrorMaker; its output goes to a file next to its configuration. */
    public BackgroundProcess start(Path configuration) {
        Path directory = Objects.requireNonNull(configuration.toAbsolutePath().getParent());
        return BackgroundProcess.start(
                List.of(
                        dist.script("connect-mirror-maker.sh").toString(),
                        configuration.toAbsolutePath().toString()),
                directory,
                Map.of("LOG_DIR", directory.resolve("mirror-logs").toString()),
                Path.of(configuration + ".out"));
    }

    /** Waits until MirrorMaker has created these topics on the target. */
    public static void awaitTopics(BackgroundProcess mirrorMaker, ProcessCluster target, Collection<String> topics) {
        Await.until("the target has " + topics, Duration.ofMinutes(4), () -> {
            if (!mirrorMaker.isAlive()) {
                throw new AssertionError("MirrorMaker exited:\n" + mirrorMaker.output());
            }
            return target.admin().listTopics().names().get().containsAll(topics);
        });
    }

    private Command.Result run(String script, String... more) {
        var args = new ArrayList<>(List.of("--source-bootstrap-server", source, "--target-bootstrap-server", target));
        args.addAll(List.of(more));
        return Command.tool(dist, script, args.toArray(String[]::new))
                .within(Duration.ofMinutes(5))
                .run();
    }
}
