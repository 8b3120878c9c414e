package io.odradek.it.released;

import static java.util.Objects.requireNonNull;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Delegation tokens in stored data. They are served only by a SASL listener, which release 1 does not have. */
final class StoredTokens {
    private static final String SECRET_KEY = "delegation.token.secret.key";
    private static final String CENTURY_MS = "" + Duration.ofDays(36_500).toMillis();

    private StoredTokens() {}

    static ClusterSpec enable(ClusterSpec spec) {
        String listeners = "PLAINTEXT://127.0.0.1:{port},SASL://127.0.0.1:%d{node}".formatted(Ports.freeTen());
        return spec.with("listeners", listeners + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", listeners)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_PLAINTEXT")
                .with("listener.name.sasl.sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .with(SECRET_KEY, "the key of the stored test data")
                .with("delegation.token.max.lifetime.ms", CENTURY_MS)
                .with("delegation.token.expiry.time.ms", CENTURY_MS);
    }

    static void create(ProcessCluster cluster) throws Exception {
        try (Admin alice = login(cluster, "alice", "secret", false)) {
            alice.createDelegationToken().delegationToken().get();
        }
    }

    /** Authenticates with each of alice's tokens, and lists the topics that her ACLs make visible. */
    static List<String> inventory(ProcessCluster cluster) throws Exception {
        var lines = new ArrayList<String>();
        if (!cluster.node(1).config().properties().containsKey(SECRET_KEY)) {
            return lines;
        }
        try (Admin alice = login(cluster, "alice", "secret", false)) {
            for (var token : alice.describeDelegationToken().delegationTokens().get()) {
                var info = token.tokenInfo();
                try (Admin holder = login(cluster, info.tokenId(), token.hmacAsBase64String(), true)) {
                    lines.add("token %s of %s until %d, HMAC hash %08x, sees %s"
                            .formatted(
                                    info.tokenId(),
                                    info.owner(),
                                    info.expiryTimestamp(),
                                    Arrays.hashCode(token.hmac()),
                                    new TreeSet<>(holder.listTopics().names().get())));
                }
            }
        }
        return lines;
    }

    private static Admin login(ProcessCluster cluster, String user, String password, boolean token) {
        String listeners = requireNonNull(cluster.node(1).config().properties().get("advertised.listeners"));
        return Admin.create(Map.of(
                "bootstrap.servers",
                listeners.substring(listeners.lastIndexOf('/') + 1),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\" tokenauth=\"%s\";"
                        .formatted(ScramLoginModule.class.getName(), user, password, token)));
    }
}
