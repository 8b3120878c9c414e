package io.odradek.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.raft.RaftConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ControllerConfigTest {
    private static RaftConfig raft(Map<String, String> properties) {
        return config(properties, InitialFeatures.NONE).raft();
    }

    private static ControllerConfig config(Map<String, String> properties, InitialFeatures features) {
        List<QuorumConfig.Member> alone = List.of(new QuorumConfig.Member(1, "localhost", 9093));
        return new ControllerConfig(
                1,
                "cluster",
                "localhost",
                9093,
                QuorumConfig.staticQuorum(1, alone, "CONTROLLER"),
                Path.of("/metadata"),
                1000,
                new BrokerSessionTimeouts(9000, 1500),
                properties,
                InitialUsers.NONE,
                ByteString.EMPTY,
                features,
                ForwardChecks.NONE);
    }

    @Test
    void theMetadataLogConfigsAreApplied() {
        RaftConfig raft = raft(Map.of(
                "metadata.log.segment.bytes", "4096",
                "metadata.log.max.record.bytes.between.snapshots", "50000",
                "metadata.log.max.snapshot.interval.ms", "60000"));
        assertEquals(4096, raft.limits().segmentBytes());
        assertEquals(new RaftConfig.Snapshots(50_000, 60_000, 10_000), raft.snapshots());
    }

    @Test
    void theRetentionOfTheMetadataLogCanBeSet() {
        assertEquals(
                777,
                raft(Map.of("metadata.max.retention.bytes", "777")).snapshots().retainedBytes());
        assertEquals(
                RaftConfig.Snapshots.DEFAULT,
                raft(Map.of("metadata.max.retention.bytes", "-1")).snapshots());
    }

    @Test
    void aLongerFetchTimeoutDelaysElections() {
        assertEquals(
                raft(Map.of()).withElectionTimeoutMs(8000), raft(Map.of("controller.quorum.fetch.timeout.ms", "8000")));
        assertEquals(raft(Map.of()), raft(Map.of("controller.quorum.fetch.timeout.ms", "10")));
    }

    @Test
    void nothingConfiguredMeansTheDefaults() {
        RaftConfig raft = raft(Map.of());
        assertEquals(RaftConfig.Limits.DEFAULT, raft.limits());
        assertEquals(RaftConfig.Snapshots.DEFAULT, raft.snapshots());
    }

    @Test
    void anIntervalOfZeroNeverMakesASnapshot() {
        RaftConfig raft = raft(Map.of("metadata.log.max.snapshot.interval.ms", "0"));
        assertEquals(RaftConfig.Snapshots.NEVER_MS, raft.snapshots().ageMs());
    }

    @Test
    void formattedFeatureLevelsReplaceOnlyTheirOwnDefaults() {
        var features = config(Map.of(), new InitialFeatures(Map.of("group.version", 0)))
                .settings()
                .features();
        assertEquals(0, features.get("group.version"));
        assertEquals(2, features.get("transaction.version"));
    }
}
