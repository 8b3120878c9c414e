package io.odradek.it.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * One node with an authorizer, and the listener USERS beside a plaintext one. There the test administers it as
 * ANONYMOUS, a super user, which the HTTP ports must still refuse.
 */
record SecuredNode(SchemaCluster schemas) implements AutoCloseable {
    static final Duration DEADLINE = Duration.ofSeconds(30);

    static ClusterSpec spec(String name, String protocol) {
        String listeners = "PLAINTEXT://127.0.0.1:{port},USERS://127.0.0.1:{port+7}";
        return ClusterSpec.combined(name, 1)
                .with("listeners", listeners + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", listeners)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,USERS:" + protocol)
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("offsets.topic.replication.factor", "1")
                .with("offsets.topic.num.partitions", "1")
                .with("group.initial.rebalance.delay.ms", "0")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:admin");
    }

    static SecuredNode start(ClusterSpec spec) {
        return new SecuredNode(new SchemaCluster(ProcessCluster.start(SchemaCluster.withListeners(spec))));
    }

    ProcessCluster cluster() {
        return schemas.cluster();
    }

    AclBinding allow(String user, AclOperation operation, ResourceType type, String name) throws Exception {
        return add(new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW), type, name);
    }

    AclBinding add(AccessControlEntry entry, ResourceType type, String name) throws Exception {
        return add(entry, new ResourcePattern(type, name, PatternType.LITERAL));
    }

    AclBinding add(AccessControlEntry entry, ResourcePattern resources) throws Exception {
        var acl = new AclBinding(resources, entry);
        cluster().admin().createAcls(List.of(acl)).all().get();
        return acl;
    }

    void setQuota(String user, String key, double value) throws Exception {
        var alteration = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
                List.of(new ClientQuotaAlteration.Op(key, value)));
        cluster().admin().alterClientQuotas(List.of(alteration)).all().get();
    }

    void awaitLog(String text) {
        cluster().node(1).awaitLog(text);
    }

    static RestClient.Response produce(RestClient proxy, String topic, String text) {
        return proxy.header("Content-Type", "application/vnd.kafka.json.v2+json")
                .post("/topics/" + topic, "{\"records\":[{\"value\":\"" + text + "\"}]}");
    }

    static X509Certificate serverCertificate(RestClient port, SSLContext client) throws IOException {
        try (var socket = (SSLSocket) client.getSocketFactory()
                .createSocket("127.0.0.1", URI.create(port.url()).getPort())) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    static void assertStatus(int status, RestClient.Response response) {
        assertEquals(status, response.status(), response::toString);
    }

    static void awaitStatus(int status, Supplier<RestClient.Response> request) {
        Await.until("status " + status, DEADLINE, () -> request.get().status() == status);
    }

    @Override
    public void close() {
        schemas.close();
    }
}
