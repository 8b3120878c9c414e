package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.owner.Applications;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeAclsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Fences a source's topics with an ACL that denies everyone Write. Super users pass it. Confined to {@link MirrorHost#loop}. */
record AclFence(SourceConnection connection) {
    private static final byte TOPIC = Applications.TOPIC;
    private static final byte ANY = 1;
    private static final byte LITERAL = 3;
    private static final byte WRITE = 4;
    private static final byte DENY = 2;

    static AccessImage.Acl denial(String topic) {
        return new AccessImage.Acl(TOPIC, topic, LITERAL, Applications.EVERYONE, "*", WRITE, DENY);
    }

    /** Completes with the topics that cannot be fenced, each with the reason. */
    CompletableFuture<Map<String, String>> set(List<String> topics) {
        var ofTopics = new DescribeAclsRequest(TOPIC, null, ANY, null, null, ANY, ANY);
        return SourceClient.call(connection.ready(), ofTopics, 1, 3, DescribeAclsResponse.class)
                .thenCompose(response -> {
                    check(response.errorCode());
                    Set<AccessImage.Acl> acls = AclSync.parse(response);
                    Map<String, String> failed = new TreeMap<>();
                    List<CreateAclsRequest.AclCreation> denials = new ArrayList<>();
                    for (String topic : topics) {
                        var name = new TreeSet<>(List.of(topic));
                        if (acls.stream().anyMatch(acl -> Applications.covers(acl, name))) {
                            denials.add(new CreateAclsRequest.AclCreation(
                                    TOPIC, topic, LITERAL, Applications.EVERYONE, "*", WRITE, DENY));
                        } else {
                            failed.put(topic, "It has no ACL there, so a first one would lock out its readers too.");
                        }
                    }
                    return denials.isEmpty()
                            ? CompletableFuture.completedFuture(failed)
                            : SourceClient.call(
                                            connection.ready(),
                                            new CreateAclsRequest(denials),
                                            1,
                                            3,
                                            CreateAclsResponse.class)
                                    .thenApply(created -> {
                                        created.results().forEach(result -> check(result.errorCode()));
                                        return failed;
                                    });
                });
    }

    CompletableFuture<?> remove(List<String> topics) {
        var request = new DeleteAclsRequest(topics.stream()
                .map(topic -> new DeleteAclsRequest.DeleteAclsFilter(
                        TOPIC, topic, LITERAL, Applications.EVERYONE, "*", WRITE, DENY))
                .toList());
        return SourceClient.call(connection.ready(), request, 1, 3, DeleteAclsResponse.class)
                .thenAccept(response -> response.filterResults().forEach(result -> {
                    check(result.errorCode());
                    result.matchingAcls().forEach(acl -> check(acl.errorCode()));
                }));
    }

    private static void check(short errorCode) {
        switch (ErrorCode.forCode(errorCode)) {
            case SECURITY_DISABLED -> throw new MirrorException(ErrorCode.UNSUPPORTED_VERSION, "It has no authorizer.");
            case CLUSTER_AUTHORIZATION_FAILED ->
                throw new MirrorException(
                        ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                        "The mirror's user needs Alter on the source cluster to change ACLs.");
            default -> MirrorException.check(errorCode, "change the source's ACLs");
        }
    }
}
