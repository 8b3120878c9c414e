package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.Distribution;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code kafka-run-class.sh} with the class names that tutorials use, and with other names. */
@SideBySide
final class RunClassIT {

    /** A user's own program. */
    static final class UserProgram {
        private UserProgram() {}

        public static void main(String[] args) {
            System.out.println(System.getProperty("greeting") + " " + String.join("|", args));
        }
    }

    private static Result run(String... args) {
        var source = RunClassIT.class.getProtectionDomain().getCodeSource();
        Path classes = Path.of(URI.create(source.getLocation().toString()));
        return Command.script(Distribution.underTest(), "kafka-run-class.sh", args)
                .environment(Map.of("CLASSPATH", classes.toString()))
                .run();
    }

    @ParameterizedTest
    @CsvSource({
        "kafka.admin.AclCommand, kafka-acls.sh",
        "kafka.admin.BrokerApiVersionsCommand, kafka-broker-api-versions.sh",
        "kafka.admin.ConfigCommand, kafka-configs.sh",
        "kafka.admin.ConsumerGroupCommand, kafka-consumer-groups.sh",
        "kafka.admin.DelegationTokenCommand, kafka-delegation-tokens.sh",
        "kafka.admin.DeleteRecordsCommand, kafka-delete-records.sh",
        "kafka.admin.FeatureCommand, kafka-features.sh",
        "kafka.admin.LeaderElectionCommand, kafka-leader-election.sh",
        "kafka.admin.LogDirsCommand, kafka-log-dirs.sh",
        "kafka.admin.MetadataQuorumCommand, kafka-metadata-quorum.sh",
        "kafka.admin.ReassignPartitionsCommand, kafka-reassign-partitions.sh",
        "kafka.admin.TopicCommand, kafka-topics.sh",
        "kafka.tools.ClusterTool, kafka-cluster.sh",
        "kafka.tools.ConsoleConsumer, kafka-console-consumer.sh",
        "kafka.tools.ConsoleProducer, kafka-console-producer.sh",
        "kafka.tools.ConsumerPerformance, kafka-consumer-perf-test.sh",
        "kafka.tools.DumpLogSegments, kafka-dump-log.sh",
        "kafka.tools.EndToEndLatency, kafka-e2e-latency.sh",
        "kafka.tools.GetOffsetShell, kafka-get-offsets.sh",
        "kafka.tools.StorageTool, kafka-storage.sh",
        "kafka.tools.StreamsResetter, kafka-streams-application-reset.sh",
        "org.apache.kafka.tools.GetOffsetShell, kafka-get-offsets.sh",
        "org.apache.kafka.tools.GroupsCommand, kafka-groups.sh",
        "org.apache.kafka.tools.ProducerPerformance, kafka-producer-perf-test.sh",
        "org.apache.kafka.tools.ShareConsumerPerformance, kafka-share-consumer-perf-test.sh",
        "org.apache.kafka.tools.TopicCommand, kafka-topics.sh",
        "org.apache.kafka.tools.TransactionsCommand, kafka-transactions.sh",
        "org.apache.kafka.tools.VerifiableConsumer, kafka-verifiable-consumer.sh",
        "org.apache.kafka.tools.VerifiableProducer, kafka-verifiable-producer.sh",
        "org.apache.kafka.tools.consumer.ConsoleConsumer, kafka-console-consumer.sh",
        "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand, kafka-consumer-groups.sh",
        "org.apache.kafka.tools.consumer.ConsoleShareConsumer, kafka-console-share-consumer.sh",
        "org.apache.kafka.tools.consumer.group.ShareGroupCommand, kafka-share-groups.sh",
        "org.apache.kafka.tools.streams.StreamsGroupCommand, kafka-streams-groups.sh"
    })
    void apacheClassNamesMapToOurCommands(String name, String script) {
        String help = run(name, "--help").ok();
        assertTrue(help.startsWith("Usage: " + script), help);
    }

    @Test
    void userClassRunsUnchanged() {
        Result own = run("-name", "x", "-Dgreeting=hello", UserProgram.class.getName(), "a b", "--help");
        assertEquals("hello a b|--help\n", own.ok());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka.admin.TopicsCommand | use kafka-topics.sh",
                "kafka.tools.ConsumerOffsetChecker | use kafka-consumer-groups.sh --describe",
                "org.example.Nobody | add your own jars and class directories to CLASSPATH"
            })
    void unknownClassGetsAnErrorWithAdvice(String name, String advice) {
        Result none = run(name);
        assertEquals(1, none.status());
        assertEquals(1, none.err().lines().count(), none::err);
        assertTrue(none.err().contains(advice), none::err);
    }
}
