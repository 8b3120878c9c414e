package io.odradek.tools.provision;

import java.util.List;
import java.util.Map;

/** The JSON file that the chart renders from its values {@code users} and {@code topics}. */
record Declaration(List<User> users, List<Topic> topics) {
    /**
     * @param passwordFile holds exactly the password; empty for a user who authenticates in another way
     * @param ownsAcls whether {@code acls} replaces the user's ACLs, which are otherwise left as they are
     */
    record User(String name, String passwordFile, boolean ownsAcls, List<Acl> acls) {}

    /** Allows operations from every host. The names are Kafka's, as in {@code transactionalId} and {@code DescribeConfigs}. */
    record Acl(String resource, String name, boolean prefix, List<String> operations) {}

    record Topic(String name, int partitions, short replicas, Map<String, String> config) {}
}
