package io.odradek.it.mirror;

import static io.odradek.it.mirror.VerifyMirrorIT.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import io.odradek.it.migrate.Mirror;
import io.odradek.it.migrate.Population;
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
 * The steps of docs/migrate.md, from Apache Kafka and back, under clients that are switched in three batches: every group reads
 * every acknowledged record once, in order. Runs with {@code -Dmigrate=small}, or {@code full}: three nodes a side,
 * 100 topics, 20 groups.
 */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "migrate", matches = "small|full")
class MigrationIT {
    private static final boolean FULL = "full".equals(System.getProperty("migrate"));
    private static final int NODES = FULL ? 3 : 1;
    private static final Population POPULATION = FULL ? Population.FULL : Population.SMALL;
    private static final String WAIT = "--wait=120";

    private final long began = System.nanoTime();

    @Test
    void clientsMoveInThreeBatchesAndReturn() throws Exception {
        try (var apache = ApacheKafka.start(guarded("migration-old", NODES));
                var ours = ProcessCluster.start(guarded("migration-new", NODES));
                var first = new Batch(POPULATION, 0, 3);
                var second = new Batch(POPULATION, 1, 3);
                var third = new Batch(POPULATION, 2, 3)) {
            var batches = List.of(first, second, third);
            POPULATION.settle(apache);
            var acls = Set.of(
                    acl(ResourceType.TOPIC, "plain-0", PatternType.LITERAL, AclOperation.WRITE),
                    acl(ResourceType.GROUP, "group-", PatternType.PREFIXED, AclOperation.READ));
            apache.admin().createAcls(acls).all().get();
            for (Batch batch : batches) {
                batch.startWriting(apache);
                batch.startReading(apache);
            }
            say("clients run on Apache Kafka");
            moveIn(apache, ours, batches);
            assertEquals(
                    acls,
                    Set.copyOf(ours.admin()
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get()));
            moveBack(apache, ours, batches);
            for (Batch batch : batches) {
                batch.awaitWrites();
                batch.stopWriting();
                say(batch.awaitRead() + " records of a batch were read once each");
                batch.stopReading();
            }
        }
    }

    private void moveIn(ProcessCluster apache, ProcessCluster ours, List<Batch> batches) throws Exception {
        Mirror in = Mirror.of(apache, ours);
        try (var maker = in.start(in.migration(beside(ours, "in.properties"), NODES))) {
            Mirror.awaitTopics(
                    maker,
                    ours,
                    POPULATION.all().stream().map(Population.Topic::name).toList());
            say(in.verify("--skip", "groups,settings,acls", WAIT).ok());
            batches.forEach(Batch::awaitRead);
            assertSays(
                    2, in.switchOver("--topic", batches.getFirst().topics(), "--execute"), "has members on the source");
            together(batches.get(0), in, ours);
            consumersFirst(batches.get(1), in, ours);
            producersFirst(batches.get(2), in, ours);
            say(in.verify("--skip", "groups", "--allow", "appended").ok());
            batches.forEach(Batch::awaitRead);
        }
    }

    private void moveBack(ProcessCluster apache, ProcessCluster ours, List<Batch> batches) throws Exception {
        Mirror back = Mirror.of(ours, apache);
        Path turned = back.back()
                .migration(
                        beside(ours, "back.properties"), NODES, "old->new.enabled = false", "new->old.enabled = true");
        assertSays(
                1,
                Command.script(back.dist(), "connect-mirror-maker.sh", turned.toString())
                        .run(),
                "--resume-mirror 'new->old'");
        back.switchOver("--resume-mirror", "new->old", "--execute", WAIT).ok();
        try (var _ = back.start(turned)) {
            say(back.verify("--skip", "groups", WAIT).ok());
            for (Batch batch : batches) {
                together(batch, back, apache);
            }
        }
    }

    private void together(Batch batch, Mirror mirror, ProcessCluster to) throws Exception {
        batch.stopReading();
        batch.awaitWrites();
        batch.stopWriting();
        switchOver(batch, mirror, WAIT);
        mirror.verify("--topic", batch.topics()).ok();
        batch.startWriting(to);
        batch.startReading(to);
    }

    private void consumersFirst(Batch batch, Mirror mirror, ProcessCluster to) throws Exception {
        batch.stopReading();
        switchOver(batch, mirror, WAIT);
        batch.startReading(to);
        batch.awaitWrites();
        batch.stopWriting();
        switchOver(batch, mirror, "--skip=groups");
        batch.startWriting(to);
    }

    private void producersFirst(Batch batch, Mirror mirror, ProcessCluster to) throws Exception {
        batch.stopWriting();
        switchOver(batch, mirror, "--skip=groups");
        batch.startWriting(to);
        batch.awaitWrites();
        batch.stopReading();
        switchOver(batch, mirror, "--allow=appended");
        batch.startReading(to);
    }

    private void switchOver(Batch batch, Mirror mirror, String option) {
        long before = System.nanoTime();
        mirror.switchOver("--topic", batch.topics(), option, "--execute").ok();
        say("a switch took %.1f s".formatted((System.nanoTime() - before) / 1e9));
    }

    private void say(String text) {
        System.out.printf("%.0f s: %s%n", (System.nanoTime() - began) / 1e9, text);
    }

    static Path beside(ProcessCluster cluster, String name) {
        return cluster.node(1).config().dir().resolveSibling(name);
    }

    static ClusterSpec guarded(String name, int nodes) {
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
