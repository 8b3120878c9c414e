package io.odradek.testkit.node.config;

/** The ports of one broker. Those of the schema registry and the REST proxy are 0 unless the cluster has them. */
public record BrokerPorts(int client, int internal, int registry, int proxy) {}
