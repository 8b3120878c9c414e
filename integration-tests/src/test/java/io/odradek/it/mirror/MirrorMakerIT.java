package io.odradek.it.mirror;

import static io.odradek.it.mirror.VerifyMirrorIT.assertOutput;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import io.odradek.it.migrate.MirrorCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two Odradek clusters mirror each other with the shipped configuration, saved with a byte-order mark and CRLF as Notepad does. */
@ExtendWith(LogTails.class)
@SideBySide
class MirrorMakerIT {
    @Test
    void recordsConfigsAclsAndOffsetsAreMirroredUnderTheSourcePrefix() throws Exception {
        try (var a = ProcessCluster.start(MigrationIT.withAuthorizer("mirror-a", 1));
                var b = ProcessCluster.start(MigrationIT.withAuthorizer("mirror-b", 1))) {
            new MigrationDataSet(4, 1, 60).populate(a);
            new MigrationDataSet(1, 1, 60).populate(b);
            a.admin().createAcls(List.of(mayRead("plain-0"))).all().get();
            // MirrorMaker holds back offset syncs beyond ten in flight until it has copied another record. Heartbeats
            // are such
            // records, but only if their topic exists when it lists the topics.
            a.createTopic("heartbeats", 1, 1, Map.of("cleanup.policy", "compact"));
            MirrorCommands mirror = MirrorCommands.of(a, b);
            write(a, "resumed-0", "copied before", "new");
            write(b, "A.resumed-0", "copied before");
            mirror.switchOver("--prefix=A.", "--resume-mirror=A->B", "--execute")
                    .ok();
            String text = mirror.shipped("connect-mirror-maker.properties") + """
                plugin.discovery = service_load
                emit.checkpoints.interval.seconds = 1
                sync.group.offsets.interval.seconds = 1
                sync.topic.acls.interval.seconds = 1
                """;
            Path file = Files.writeString(
                    MigrationIT.fileNextTo(b, "mm2.properties"), "\uFEFF" + text.replace("\n", "\r\n"));
            try (var mirrorMaker = mirror.start(file)) {
                MirrorCommands.awaitTopics(
                        mirrorMaker, b, List.of("A.plain-0", "A.compacted-1", "A.transactional-2", "A.configured-3"));
                MirrorCommands.awaitTopics(mirrorMaker, a, List.of("B.plain-0"));
                Await.until(
                        "the ACL arrives",
                        Duration.ofMinutes(1),
                        () -> b.admin()
                                .describeAcls(AclBindingFilter.ANY)
                                .values()
                                .get()
                                .contains(mayRead("A.plain-0")));
                awaitMirroredOffset(mirrorMaker, b);
                mirror.reversed()
                        .verify("--prefix=B.", "--topic=plain-0", "--skip=groups")
                        .ok();
                var approximate = mirror.verify("--prefix=A.", "--topic=[a-z]+-.");
                assertOutput(2, approximate, "again; the correct target offset");
                assertFalse(approximate.out().contains("[setting]"), approximate::toString);
                assertOutput(2, mirror.switchOver("--prefix=A.", "--resume-mirror=A->B"), "has workers");
                mirrorMaker.kill();
            }
            mirror.switchOver("--prefix=A.", "--topic=[a-z]+-.", "--execute").ok();
            mirror.verify("--prefix=A.", "--topic=[a-z]+-.").ok();
        }
    }

    /** A timeout shows the offsets that did arrive, and MirrorMaker's warnings. */
    private static void awaitMirroredOffset(BackgroundProcess mirrorMaker, ProcessCluster target) throws Exception {
        Callable<Set<TopicPartition>> committed = () -> target.admin()
                .listConsumerGroupOffsets("group-0")
                .partitionsToOffsetAndMetadata()
                .get()
                .keySet();
        try {
            Await.until(
                    "a committed offset arrives",
                    Duration.ofMinutes(1),
                    () -> committed.call().contains(new TopicPartition("A.plain-0", 0)));
        } catch (AssertionError timeout) {
            String warnings = mirrorMaker
                    .output()
                    .lines()
                    .filter(line -> line.matches(".*(WARN|ERROR|Exception).*"))
                    .limit(100)
                    .collect(Collectors.joining("\n"));
            throw new AssertionError("The group has offsets only for " + committed.call() + "\n" + warnings, timeout);
        }
    }

    private static void write(ProcessCluster cluster, String topic, String... values) throws Exception {
        cluster.createTopic(topic, 1, 1, Map.of("retention.ms", "-1"));
        try (var producer = MigrationDataSet.producer(cluster.bootstrap(), Map.of())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, 0, 1L, "key", value)).get();
            }
        }
    }

    private static AclBinding mayRead(String topic) {
        return MigrationIT.acl(ResourceType.TOPIC, topic, PatternType.LITERAL, AclOperation.READ);
    }
}
