package io.odradek.controller.server;

import io.odradek.raft.RaftStatus.Voter;

/** The host and port of a controller. The host name is resolved on every use. */
public record ControllerEndpoint(String host, int port) {

    static ControllerEndpoint of(Voter voter) {
        return new ControllerEndpoint(voter.host(), voter.port());
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
