package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.NodeProcess;
import java.time.Duration;

/** A node that runs as a local process. */
record ProcessNode(NodeProcess node) implements ChaosNode {
    @Override
    public int id() {
        return node.id();
    }

    @Override
    public boolean isBroker() {
        return node.config().isBroker();
    }

    @Override
    public String rack() {
        return node.config().rack();
    }

    @Override
    public void start() {
        node.start();
    }

    @Override
    public void kill() {
        node.kill();
    }

    @Override
    public void terminate() {
        node.terminate();
    }

    @Override
    public boolean awaitStopped(long withinMs) {
        try {
            node.waitForExit(Duration.ofMillis(withinMs));
            return true;
        } catch (AssertionError stillThere) {
            node.kill();
            return false;
        }
    }

    @Override
    public void freeze() {
        node.pause();
    }

    @Override
    public void thaw() {
        node.resume();
    }

    @Override
    public boolean alive() {
        return node.alive();
    }

    @Override
    public String log() {
        return node.logFile().toString();
    }
}
