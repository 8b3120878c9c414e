package io.odradek.it.schemas;

import static io.odradek.it.schemas.ConsumerCalls.assertError;
import static io.odradek.it.schemas.ConsumerCalls.assertJson;
import static io.odradek.it.schemas.ConsumerCalls.instance;
import static io.odradek.it.schemas.ConsumerCalls.json;
import static io.odradek.it.schemas.ConsumerCalls.poll;
import static io.odradek.it.schemas.ConsumerCalls.post;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A consumer instance belongs to its creator, and follows changes of that user's ACLs. */
@SideBySide
@ExtendWith(LogTails.class)
final class HttpConsumeAccessIT {
    private static final String OPTIONS = "'name':'one','format':'string','auto.offset.reset':'earliest'";

    @Test
    void aclsApplyToPatternsAndExistingInstances() throws Exception {
        try (SecuredNode node = SecuredNode.start(SecuredNode.spec("http-consume-access", "SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.users.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required"
                                + " user_admin=\"a\" user_anna=\"n\";"))) {
            RestClient anna = node.schemas().proxy(1).basic("anna", "n");
            AclBinding group = node.allow("anna", AclOperation.READ, ResourceType.GROUP, "annas");
            AclBinding open = node.allow("anna", AclOperation.READ, ResourceType.TOPIC, "logs.open");
            node.allow("anna", AclOperation.DESCRIBE, ResourceType.TOPIC, "*");
            node.allow("anna", AclOperation.READ, ResourceType.TOPIC, "logs.later");
            createWithRecord(node, "logs.open");
            createWithRecord(node, "logs.secret");
            SecuredNode.awaitStatus(200, () -> anna.get("/topics/logs.open/partitions/0/records"));
            assertError(40301, "logs.secret", anna.get("/topics/logs.secret/partitions/0/records"));
            assertError(40301, "logs.secret", anna.get("/topics/logs.secret/tail"));
            assertError(40301, "others", anna.post("/consumers/others", "{}"));

            RestClient consumer = instance(anna, "annas", OPTIONS).basic("anna", "n");
            RestClient admin = consumer.basic("admin", "a");
            assertError(40403, "User:admin has no instance", admin.delete(""));
            String secret = "[{'topic':'logs.secret','partition':0,'offset':0}]";
            for (String path : List.of("/subscription", "/assignments", "/offsets", "/positions", "/positions/end")) {
                String body = "{'topics':['logs.secret'],'partitions':" + secret + ",'offsets':" + secret + "}";
                assertError(40301, "logs.secret", consumer.post(path, json(body)));
            }

            post(consumer, "/subscription", "{'topic_pattern':'logs[.].*'}");
            assertEquals(List.of("logs.open"), poll(consumer, 1));
            createWithRecord(node, "logs.later");
            assertEquals(List.of("logs.later"), poll(consumer, 1));
            revoke(node, open);
            assertJson("{'topics':['logs.later']}", consumer.get("/subscription"));
            assertJson("[]", consumer.get("/records?timeout=0"));

            revoke(node, group);
            assertError(40301, "annas", consumer.get("/records"));
        }
    }

    private static void createWithRecord(SecuredNode node, String topic) throws Exception {
        node.cluster().createTopic(topic, 1, 1, Map.of());
        try (var producer =
                new KafkaProducer<>(node.cluster().client(Map.of()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, topic)).get();
        }
    }

    private static void revoke(SecuredNode node, AclBinding acl) throws Exception {
        node.cluster().admin().deleteAcls(List.of(acl.toFilter())).all().get();
    }
}
