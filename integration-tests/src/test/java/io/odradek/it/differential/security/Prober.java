package io.odradek.it.differential.security;

import io.odradek.it.cluster.Await;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;

/** Connects {@link Client}s to a node and reports whether they are admitted and which operations they may perform. */
record Prober(Keys keys, Map<String, String> tokens) {
    private static final Client PLAINTEXT = Client.administrators("PLAINTEXT").getFirst();

    /**
     * The access that one client got.
     *
     * @param rejection why it was not admitted; empty if it was
     */
    record Access(String rejection, Set<Operation> allowed) {
        boolean admitted() {
            return rejection.isEmpty();
        }

        boolean sameAs(Access other) {
            return admitted() == other.admitted() && allowed.equals(other.allowed);
        }

        /** Describes how this access, which is Odradek's, differs from Apache Kafka's. */
        String describeAgainst(Access apache) {
            if (admitted() != apache.admitted()) {
                return admitted()
                        ? "only Odradek admits; " + apache.rejection
                        : "only Apache Kafka admits; " + rejection;
            }
            return "only Odradek allows %s, only Apache Kafka %s".formatted(without(apache), apache.without(this));
        }

        private List<Operation> without(Access other) {
            return allowed.stream().filter(it -> !other.allowed.contains(it)).toList();
        }
    }

    Access probe(Client client, int port) throws GeneralSecurityException {
        Set<Operation> allowed = EnumSet.noneOf(Operation.class);
        boolean responded = false;
        try (var connection = new LoginConnection(client, port)) {
            connection.authenticate(keys, tokens);
            for (Operation operation : Operation.values()) {
                if (operation.isAllowed(connection)) {
                    allowed.add(operation);
                }
                responded = true;
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("port " + port + " neither responded nor closed the connection of " + client, e);
        } catch (IOException e) {
            if (!responded) {
                return new Access(e.toString(), allowed);
            }
        }
        return new Access("", allowed);
    }

    /** Creates the topic and the ACLs as {@code client}, and waits until the ACLs apply. Returns false if it may not. */
    boolean prepare(Client client, int port, List<AclBinding> acls) throws GeneralSecurityException {
        try (var connection = new LoginConnection(client, port)) {
            connection.authenticate(keys, tokens);
            connection.call(Operation.createTopic(Operation.TOPIC), 7);
            var request = new CreateAclsRequestData()
                    .setCreations(
                            acls.stream().map(CreateAclsRequest::aclCreation).toList());
            int created = connection.call(request, 3).errorCounts().getOrDefault(Errors.NONE, 0);
            if (created == 0) {
                return false;
            }
            Await.until(created + " ACLs to apply", Duration.ofSeconds(30), () -> {
                var described = (DescribeAclsResponse) connection.call(Operation.describeAcls(), 3);
                return DescribeAclsResponse.aclBindings(described.acls()).size() == created;
            });
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a controller serves a peer that uses neither TLS nor SASL. Odradek's speaks gRPC, and Apache's the Kafka protocol. */
    static boolean controllerAcceptsPlaintext(int port, boolean grpc) {
        try (var connection = new LoginConnection(PLAINTEXT, port)) {
            if (grpc) {
                return connection.speaksHttp2();
            }
            connection.call(Operation.describeAcls(), 3);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
