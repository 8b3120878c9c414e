package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The stored cluster of release 1 is one in which earlier releases needed super users to enforce ACLs. */
@ExtendWith(LogTails.class)
@SideBySide
final class SecurityLevelIT {
    @Test
    void anEarlierClusterEnforcesAclsWithoutSuperUsers() throws Exception {
        StoredData release = StoredData.all().stream()
                .filter(StoredData::isRelease1)
                .findFirst()
                .orElseThrow();
        try (var cluster =
                release.unpacked("security-level", Distribution.underTest(), spec -> spec.with("super.users", ""))) {
            cluster.nodes().forEach(NodeProcess::start);
            cluster.nodes().forEach(node -> node.awaitLog("Kafka Server started"));
            var denied = assertThrows(ExecutionException.class, () -> cluster.createTopic("new", 1, 3, Map.of()));
            assertInstanceOf(TopicAuthorizationException.class, denied.getCause());
        }
    }
}
