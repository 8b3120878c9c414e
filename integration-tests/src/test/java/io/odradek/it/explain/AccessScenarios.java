package io.odradek.it.explain;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Scenarios for {@code kafka-explain.sh} with wrong addresses, credentials and permissions. Every wrong address is a
 * loopback port that the test holds.
 */
record AccessScenarios(ExplainFixture fixture, DiagnosisChecker checker) {

    void oneWrongAddress() throws Exception {
        String bootstrap = fixture.address(1, "OUTSIDE");
        String closed = fixture.refusingPort();
        fixture.advertise(3, "OUTSIDE", closed);
        checker.checkAt(
                bootstrap,
                "A broker advertises a closed port",
                ExpectedDiagnosis.problem(
                        "address-wrong", closed + ", which refuses", "advertised.listeners of broker 3"),
                "--addresses");
        fixture.advertise(3, "OUTSIDE", fixture.address(2, "OUTSIDE"));
        checker.checkAt(
                bootstrap,
                "A broker advertises another broker's address",
                ExpectedDiagnosis.problem(
                        "address-wrong", "leads to another broker", "advertised.listeners of broker 3"),
                "--addresses");
        fixture.advertise(3, "OUTSIDE", fixture.silentPort());
        fixture.awaitBalanced();
        checker.checkAt(
                bootstrap,
                "A broker advertises the port of a silent program",
                ExpectedDiagnosis.problem(
                        "address-silent", "Broker 3", "advertised.listeners of broker 3", "not-learned"));
    }

    void allAddressesWrong() throws Exception {
        for (int node = 1; node <= 3; node++) {
            fixture.advertise(node, "OUTSIDE", fixture.refusingPort());
        }
        checker.checkAt(
                fixture.address(1, "OUTSIDE"),
                "Only the bootstrap address works, as behind a wrong port mapping",
                ExpectedDiagnosis.problem(
                        "address-wrong", "Broker 1", "advertised.listeners of broker 1", "cluster-unreachable"));
    }

    void wrongBetweenBrokers() throws Exception {
        fixture.advertise(3, "INSIDE", fixture.refusingPort());
        checker.check(
                "The address for other brokers is wrong",
                ExpectedDiagnosis.passing("listener-wrong", "INSIDE, broker 3", "Correct INSIDE"),
                "--addresses");
    }

    void lockedOut() throws Exception {
        checker.checkAt(
                fixture.refusingPort(),
                "Nothing listens at the bootstrap address",
                ExpectedDiagnosis.problem("cluster-unreachable", "refuses connections", "start the brokers"));
        checker.checkAt(
                fixture.address(1, "LOGIN"),
                "A plaintext client at a SASL listener",
                ExpectedDiagnosis.problem("no-kafka-answer", "another security protocol", "--command-config"));
        Path file = Files.writeString(fixture.cluster().node(1).config().dir().resolve("client.properties"), """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="ann" password="secret";
                """);
        checker.checkAt(
                fixture.address(1, "LOGIN"),
                "The cluster does not know the credentials",
                ExpectedDiagnosis.problem("login-failed", "authentication", "credentials"),
                "--command-config",
                file.toString());
        fixture.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                .all()
                .get();
        checker.checkAt(
                fixture.address(1, "LOGIN"),
                "A topic that does not exist, queried after authentication",
                ExpectedDiagnosis.problem("unknown-topic", "topic odrers", "--command-config"),
                "--command-config",
                file.toString(),
                "--topic",
                "odrers");
        checker.runNextSteps();
    }

    void hiddenTopic() throws Exception {
        fixture.topic("payroll", 1, 1, 1);
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                new AccessControlEntry("User:clerk", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        fixture.admin().createAcls(List.of(acl)).all().get();
        fixture.onScenarioEnd(() -> {
            fixture.admin().deleteAcls(List.of(acl.toFilter())).all().get();
            fixture.awaitIsr("payroll", 1);
        });
        checker.check(
                "ACLs hide a topic from the user",
                new ExpectedDiagnosis(3, "not-authorized", "Describe on their topics", "kafka-acls.sh", Set.of()));
        checker.check(
                "Plan: stop a broker that holds a hidden topic",
                ExpectedDiagnosis.problem(
                        "safety-unknown", "Not known to be safe", "before you stop", "not-authorized"),
                "--stop",
                "1");
    }
}
