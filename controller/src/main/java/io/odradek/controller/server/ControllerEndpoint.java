package io.odradek.controller.server;

import io.odradek.raft.RaftStatus.Voter;

/** Where a controller is reached; a name is looked up whenever it is used. */
public record ControllerEndpoint(String host, int port) {

    static ControllerEndpoint of(Voter voter) {
        return new ControllerEndpoint(voter.host(), voter.port());
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
