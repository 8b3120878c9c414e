package io.odradek.it.chaos;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.WaitContainerResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import io.odradek.it.chaos.environment.ChaosNode;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.GenericContainer;

/** A node that runs in a container managed by Testcontainers. */
record TestcontainersNode(int id, GenericContainer<?> container, String log) implements ChaosNode {
    private static final long EXIT_MS = 30_000;

    private DockerClient docker() {
        return container.getDockerClient();
    }

    String containerId() {
        return container.getContainerId();
    }

    @Override
    public void start() {
        docker().startContainerCmd(containerId()).exec();
    }

    @Override
    public void kill() {
        docker().killContainerCmd(containerId()).exec();
        awaitExit(EXIT_MS);
    }

    @Override
    public void terminate() {
        docker().killContainerCmd(containerId()).withSignal("TERM").exec();
    }

    @Override
    public boolean awaitStopped(long withinMs) {
        try {
            awaitExit(withinMs);
            return true;
        } catch (DockerClientException stillThere) {
            kill();
            return false;
        }
    }

    private void awaitExit(long withinMs) {
        int _ = docker().waitContainerCmd(containerId())
                .exec(new WaitContainerResultCallback())
                .awaitStatusCode(withinMs, TimeUnit.MILLISECONDS);
    }

    /** Docker pauses all processes of a container at once. */
    @Override
    public void freeze() {
        docker().pauseContainerCmd(containerId()).exec();
    }

    @Override
    public void thaw() {
        docker().unpauseContainerCmd(containerId()).exec();
    }

    @Override
    public boolean alive() {
        return Boolean.TRUE.equals(
                docker().inspectContainerCmd(containerId()).exec().getState().getRunning());
    }
}
