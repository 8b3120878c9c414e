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

/** Wrong addresses, log-ins and rights. Every wrong address is a loopback port that the test holds. */
record AccessScenes(Stage stage, Judge judge) {

    void oneWrong() throws Exception {
        String entrance = stage.address(1, "OUTSIDE");
        String closed = stage.refusingPort();
        stage.advertise(3, "OUTSIDE", closed);
        judge.askAt(
                entrance,
                "A broker advertises a closed port",
                Expected.problem("address-wrong", closed + ", which refuses", "advertised.listeners of broker 3"),
                "--addresses");
        stage.advertise(3, "OUTSIDE", stage.address(2, "OUTSIDE"));
        judge.askAt(
                entrance,
                "A broker advertises another broker's address",
                Expected.problem("address-wrong", "answered by another broker", "advertised.listeners of broker 3"),
                "--addresses");
        stage.advertise(3, "OUTSIDE", stage.silentPort());
        stage.settle();
        judge.askAt(
                entrance,
                "A broker advertises the port of a silent program",
                Expected.problem("address-silent", "Broker 3", "advertised.listeners of broker 3", "not-learned"));
    }

    void allWrong() throws Exception {
        for (int node = 1; node <= 3; node++) {
            stage.advertise(node, "OUTSIDE", stage.refusingPort());
        }
        judge.askAt(
                stage.address(1, "OUTSIDE"),
                "Only the bootstrap address works, as behind a wrong port mapping",
                Expected.problem(
                        "address-wrong", "Broker 1", "advertised.listeners of broker 1", "cluster-unreachable"));
    }

    void wrongBetweenBrokers() throws Exception {
        stage.advertise(3, "INSIDE", stage.refusingPort());
        judge.ask(
                "The address for other brokers is wrong",
                Expected.passing("listener-wrong", "INSIDE, broker 3", "Correct INSIDE"),
                "--addresses");
    }

    void lockedOut() throws Exception {
        judge.askAt(
                stage.refusingPort(),
                "Nothing listens at the bootstrap address",
                Expected.problem("cluster-unreachable", "refuses connections", "start the brokers"));
        judge.askAt(
                stage.address(1, "LOGIN"),
                "A plaintext client at a SASL listener",
                Expected.problem("no-kafka-answer", "another security protocol", "--command-config"));
        Path file = Files.writeString(stage.cluster().node(1).config().dir().resolve("client.properties"), """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="ann" password="secret";
                """);
        judge.askAt(
                stage.address(1, "LOGIN"),
                "The cluster does not know the credentials",
                Expected.problem("login-failed", "authentication", "credentials"),
                "--command-config",
                file.toString());
        stage.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                .all()
                .get();
        judge.askAt(
                stage.address(1, "LOGIN"),
                "A topic that does not exist, asked after a log-in",
                Expected.problem("unknown-topic", "topic odrers", "--command-config"),
                "--command-config",
                file.toString(),
                "--topic",
                "odrers");
        judge.follow();
    }

    void hiddenTopic() throws Exception {
        stage.topic("payroll", 1, 1, 1);
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "payroll", PatternType.LITERAL),
                new AccessControlEntry("User:clerk", "*", AclOperation.ALL, AclPermissionType.ALLOW));
        stage.admin().createAcls(List.of(acl)).all().get();
        stage.later(() -> {
            stage.admin().deleteAcls(List.of(acl.toFilter())).all().get();
            stage.awaitIsr("payroll", 1);
        });
        judge.ask(
                "ACLs hide a topic from the user",
                new Expected(3, "not-authorized", "Describe on their topics", "kafka-acls.sh", Set.of()));
        judge.ask(
                "Plan: stop a broker that holds a hidden topic",
                Expected.problem("safety-unknown", "Not known to be safe", "before you stop", "not-authorized"),
                "--stop",
                "1");
    }
}
