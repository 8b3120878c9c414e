package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.Command;
import java.time.Duration;

/** A node that runs in a Docker container. */
record DockerNode(int id, String container, String log) implements ChaosNode {
    @Override
    public void start() {
        docker("start", container);
    }

    @Override
    public void kill() {
        docker("kill", container);
        awaitExit(Duration.ofSeconds(30));
    }

    @Override
    public void terminate() {
        docker("kill", "--signal", "TERM", container);
    }

    @Override
    public boolean awaitStopped(long withinMs) {
        try {
            awaitExit(Duration.ofMillis(withinMs));
            return true;
        } catch (AssertionError stillThere) {
            kill();
            return false;
        }
    }

    private void awaitExit(Duration timeout) {
        Command.of("docker", "wait", container).within(timeout).run().ok();
    }

    /** Docker pauses all processes of a container at once. */
    @Override
    public void freeze() {
        docker("pause", container);
    }

    @Override
    public void thaw() {
        docker("unpause", container);
    }

    @Override
    public boolean alive() {
        return docker("inspect", "--format", "{{.State.Running}}", container)
                .strip()
                .equals("true");
    }

    private static String docker(String... args) {
        return Command.of("docker", args).run().ok();
    }
}
