package io.odradek.it.mirror;

import static io.odradek.it.mirror.VerifyMirrorIT.assertOutput;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MirrorCommands;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Migrates from Apache Kafka 0.11 and back, in all three message formats, with that release's clients. Needs
 * {@code -Dmigrate.java8=JAVA_HOME}.
 */
@ExtendWith(LogTails.class)
@EnabledIfSystemProperty(named = "migrate.java8", matches = ".+")
class OldSourceIT {
    /** Each value is both a topic name and its message format version. */
    private static final List<String> TOPICS = List.of("0.9.0", "0.10.2", "0.11.0");

    private static final String OTHER_DEFAULT = "--ignore-setting=max.message.bytes";

    @Test
    void groupsResumeAtTheSameRecordAfterMigrationAndRollback() throws Exception {
        try (var ours = ProcessCluster.start(MigrationIT.withAuthorizer("old-source", 1));
                var old = new Kafka011Broker(
                        Path.of(System.getProperty("migrate.java8")), MigrationIT.fileNextTo(ours, "."))) {
            old.start();
            for (String topic : TOPICS) {
                old.command("kafka.admin.TopicCommand --create --partitions 1 --replication-factor 1 --zookeeper "
                                + old.zooKeeper() + " --topic " + topic
                                + " --config retention.ms=999999999 --config message.format.version=" + topic)
                        .run()
                        .ok();
                useTopic(old, old.bootstrap(), topic, 0);
            }
            old.command("kafka.admin.AclCommand --add --allow-principal User:shop --operation Write --topic 0.11.0"
                            + " --authorizer-properties zookeeper.connect=" + old.zooKeeper())
                    .run()
                    .ok();

            var in = new MirrorCommands(ours.distribution(), old.bootstrap(), ours.bootstrap());
            try (var maker = in.start(in.migration(MigrationIT.fileNextTo(ours, "in.properties"), 1))) {
                MirrorCommands.awaitTopics(maker, ours, TOPICS);
                System.out.println(in.switchOver("--execute", "--wait=60").ok());
                assertOutput(0, in.verify(), "300 equal records, 3 group positions");
            }
            assertEquals(
                    1,
                    ours.admin()
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get()
                            .size());
            TOPICS.forEach(topic -> useTopic(old, ours.bootstrap(), topic, 1));

            MirrorCommands back = in.reversed();
            back.switchOver("--resume-mirror=new->old", "--execute").ok();
            try (var _ = back.start(in.migration(
                    MigrationIT.fileNextTo(ours, "back.properties"),
                    1,
                    "old->new.enabled = false",
                    "new->old.enabled = true",
                    "old.producer.enable.idempotence = false"))) {
                System.out.println(
                        back.switchOver("--execute", "--wait=60", OTHER_DEFAULT).ok());
                assertOutput(0, back.verify(OTHER_DEFAULT), "600 equal records, 3 group positions");
            }
            TOPICS.forEach(topic -> useTopic(old, old.bootstrap(), topic, 2));
        }
    }

    /** Produces the next 100 numbers; the group consumes its next 70. */
    private static void useTopic(Kafka011Broker old, String bootstrap, String topic, int round) {
        old.command("kafka.tools.ConsoleProducer --broker-list %s --topic %s".formatted(bootstrap, topic))
                .input(numbers(round, 100))
                .run()
                .ok();
        // This console consumer commits what it has polled, printed or not.
        String read = old.command("kafka.tools.ConsoleConsumer --from-beginning --max-messages 70 --bootstrap-server "
                        + bootstrap + " --topic " + topic
                        + " --consumer-property max.poll.records=1 --consumer-property group.id=of-" + topic)
                .run()
                .ok();
        assertEquals(numbers(round, 70), read);
    }

    private static String numbers(int round, int count) {
        return IntStream.range(round * count, (round + 1) * count)
                .mapToObj(n -> n + "\n")
                .collect(Collectors.joining());
    }
}
