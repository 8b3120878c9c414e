package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.Await;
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

    /** Docker pauses all processes of a container at once. On a busy machine it may give up, and leaves them running. */
    @Override
    public void freeze() {
        Await.until("container " + container + " is paused", Duration.ofSeconds(60), () -> {
            Command.Result result = Command.of("docker", "pause", container).run();
            if (result.err().contains("unable to freeze")) {
                return false;
            }
            var _ = result.ok();
            return true;
        });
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
