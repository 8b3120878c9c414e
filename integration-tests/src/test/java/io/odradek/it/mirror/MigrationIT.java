package io.odradek.it.mirror;

import static io.odradek.it.mirror.VerifyMirrorIT.assertOutput;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.migrate.MirrorCommands;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the steps of docs/operate/migrate.md, from Apache Kafka and back, while clients are switched in three batches: every
 * group must consume every acknowledged record once, in order. Runs with {@code -Dmigrate=small}, or {@code full} for
 * three nodes per cluster, 100 topics and 20 groups.
 */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "migrate", matches = "small|full")
class MigrationIT {
    private static final boolean FULL = "full".equals(System.getProperty("migrate"));
    private static final int NODES = FULL ? 3 : 1;
    private static final MigrationDataSet POPULATION = FULL ? MigrationDataSet.FULL : MigrationDataSet.SMALL;
    private static final String WAIT = "--wait=120";

    private final long startNanos = System.nanoTime();

    @Test
    void clientsMigrateInThreeBatchesAndRollBack() throws Exception {
        try (var apache = ApacheKafka.start(withAuthorizer("migration-old", NODES));
                var odradek = ProcessCluster.start(withAuthorizer("migration-new", NODES));
                var first = new ClientBatch(POPULATION, 0, 3);
                var second = new ClientBatch(POPULATION, 1, 3);
                var third = new ClientBatch(POPULATION, 2, 3)) {
            var batches = List.of(first, second, third);
            POPULATION.populate(apache);
            var acls = Set.of(
                    acl(ResourceType.TOPIC, "plain-0", PatternType.LITERAL, AclOperation.WRITE),
                    acl(ResourceType.GROUP, "group-", PatternType.PREFIXED, AclOperation.READ));
            apache.admin().createAcls(acls).all().get();
            for (ClientBatch batch : batches) {
                batch.startWriting(apache);
                batch.startReading(apache);
            }
            log("clients run on Apache Kafka");
            migrate(apache, odradek, batches);
            assertEquals(
                    acls,
                    Set.copyOf(odradek.admin()
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get()));
            rollBack(apache, odradek, batches);
            for (ClientBatch batch : batches) {
                batch.awaitWrites();
                batch.stopWriting();
                log(batch.awaitRead() + " records of a batch were read once each");
                batch.stopReading();
            }
        }
    }

    private void migrate(ProcessCluster apache, ProcessCluster odradek, List<ClientBatch> batches) throws Exception {
        MirrorCommands in = MirrorCommands.of(apache, odradek);
        try (var mirrorMaker = in.start(in.migration(fileNextTo(odradek, "in.properties"), NODES))) {
            MirrorCommands.awaitTopics(
                    mirrorMaker,
                    odradek,
                    POPULATION.all().stream().map(MigrationDataSet.Topic::name).toList());
            log(in.verify("--skip", "groups,settings,acls", WAIT).ok());
            batches.forEach(ClientBatch::awaitRead);
            assertOutput(
                    2, in.switchOver("--topic", batches.getFirst().topics(), "--execute"), "has members on the source");
            together(batches.get(0), in, odradek);
            consumersFirst(batches.get(1), in, odradek);
            producersFirst(batches.get(2), in, odradek);
            log(in.verify("--skip", "groups", "--allow", "appended").ok());
            batches.forEach(ClientBatch::awaitRead);
        }
    }

    private void rollBack(ProcessCluster apache, ProcessCluster odradek, List<ClientBatch> batches) throws Exception {
        MirrorCommands back = MirrorCommands.of(odradek, apache);
        Path reversedConfig = back.reversed()
                .migration(
                        fileNextTo(odradek, "back.properties"),
                        NODES,
                        "old->new.enabled = false",
                        "new->old.enabled = true");
        assertOutput(
                1,
                Command.script(back.dist(), "connect-mirror-maker.sh", reversedConfig.toString())
                        .run(),
                "--resume-mirror 'new->old'");
        back.switchOver("--resume-mirror", "new->old", "--execute", WAIT).ok();
        try (var _ = back.start(reversedConfig)) {
            log(back.verify("--skip", "groups", WAIT).ok());
            for (ClientBatch batch : batches) {
                together(batch, back, apache);
            }
        }
    }

    private void together(ClientBatch batch, MirrorCommands mirror, ProcessCluster to) throws Exception {
        batch.stopReading();
        batch.awaitWrites();
        batch.stopWriting();
        switchOver(batch, mirror, WAIT);
        mirror.verify("--topic", batch.topics()).ok();
        batch.startWriting(to);
        batch.startReading(to);
    }

    private void consumersFirst(ClientBatch batch, MirrorCommands mirror, ProcessCluster to) throws Exception {
        batch.stopReading();
        switchOver(batch, mirror, WAIT);
        batch.startReading(to);
        batch.awaitWrites();
        batch.stopWriting();
        switchOver(batch, mirror, "--skip=groups");
        batch.startWriting(to);
    }

    private void producersFirst(ClientBatch batch, MirrorCommands mirror, ProcessCluster to) throws Exception {
        batch.stopWriting();
        switchOver(batch, mirror, "--skip=groups");
        batch.startWriting(to);
        batch.awaitWrites();
        batch.stopReading();
        switchOver(batch, mirror, "--allow=appended");
        batch.startReading(to);
    }

    private void switchOver(ClientBatch batch, MirrorCommands mirror, String option) {
        long before = System.nanoTime();
        mirror.switchOver("--topic", batch.topics(), option, "--execute").ok();
        log("a switch took %.1f s".formatted((System.nanoTime() - before) / 1e9));
    }

    private void log(String text) {
        System.out.printf("%.0f s: %s%n", (System.nanoTime() - startNanos) / 1e9, text);
    }

    static Path fileNextTo(ProcessCluster cluster, String name) {
        return cluster.node(1).config().dir().resolveSibling(name);
    }

    static ClusterSpec withAuthorizer(String name, int nodes) {
        return ApacheKafka.spec(name, nodes)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
    }

    static AclBinding acl(ResourceType type, String name, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:shop", "*", operation, AclPermissionType.ALLOW));
    }
}
