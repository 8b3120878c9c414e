package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.config.MirrorKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.Applications;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.message.DescribeUserScramCredentialsRequest;
import io.odradek.wire.message.DescribeUserScramCredentialsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a {@link SwitchCheck} that finds where the applications of some topics would have other ACLs, users or quotas
 * here. Confined to {@link MirrorHost#loop}.
 */
record AccessCheck(SyncContext context, Map<String, MirrorTopic> topics, Findings findings) {
    /** The ACLs come first, because they say whose the users are. */
    CompletableFuture<?> run(SourceConnection connection) {
        var acls = context.settings().get(MirrorKeys.ACLS)
                ? new AclSync(context).sync()
                : CompletableFuture.completedFuture(AclSync.Result.NONE);
        var access = new AccessSync(context);
        return acls.thenCompose(synced -> {
            var applications = Applications.of(
                    topics.keySet(),
                    Stream.concat(ownAcls().stream(), synced.ofSource().stream())
                            .toList());
            acls(synced, applications);
            return access.sync()
                    .thenAccept(result -> usersAndQuotas(result, applications))
                    .thenCompose(_ -> missingUsers(connection, applications))
                    .thenCompose(_ -> access.quotas(connection))
                    .thenAccept(quotas -> findings.add(
                            LeftBehind.SETTINGS,
                            false,
                            Stream.of(
                                            "Quotas are not copied. That needs Kafka 2.6, and DescribeConfigs on the source cluster.")
                                    .filter(_ -> quotas.isEmpty()
                                            && context.settings().get(MirrorKeys.QUOTAS))));
        });
    }

    private Collection<AccessImage.Acl> ownAcls() {
        return context.host().image().access().acls().values();
    }

    private void acls(AclSync.Result synced, Applications applications) {
        ClusterImage image = context.host().image();
        boolean enforced = !context.host()
                .configs()
                .ofThisBroker(image, SecurityKeys.AUTHORIZER)
                .isEmpty();
        List<AccessImage.Acl> ofTopics = synced.ofSource().stream()
                .filter(acl -> acl.resourceType() == Applications.TOPIC && applications.areAffectedBy(acl))
                .toList();
        blocking(Stream.of(
                        "The source has ACLs for these topics, but this cluster has no authorizer, so they would be open to everyone.")
                .filter(_ -> !enforced && !ofTopics.isEmpty()));
        blocking(topics.keySet().stream()
                .filter(name -> synced.ofSource().contains(AclFence.denial(name)))
                .map("An ACL of the source denies everyone Write on '%s', and would do so here too."::formatted));
        blocking(synced.refused().stream().map("An ACL was refused here: %s"::formatted));
        blocking(synced.withheld().stream()
                .filter(applications::areAffectedBy)
                .map(AclSync::describe)
                .distinct()
                .map(
                        "The ACLs of %s differ, and are not copied because they also concern a stopped topic."
                                ::formatted));
        TreeSet<String> returning = topics.entrySet().stream()
                .filter(topic -> topic.getValue().isFailback() && synced.isCompared())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
        Applications own = Applications.ownedBy(image);
        blocking(ownAcls().stream()
                .filter(acl -> acl.resourceType() == Applications.TOPIC
                        && Applications.covers(acl, returning)
                        && own.areAffectedBy(acl)
                        && !synced.ofSource().contains(acl))
                .map(AclSync::describe)
                .distinct()
                .sorted()
                .map(
                        "The source lacks an ACL of %s, which stays because it also concerns a topic of this cluster."
                                ::formatted));
    }

    private void blocking(Stream<String> messages) {
        findings.add(LeftBehind.SETTINGS, true, messages);
    }

    private void usersAndQuotas(AccessSync.Result synced, Applications applications) {
        blocking(synced.refused().stream().map("A quota was refused here: %s"::formatted));
        blocking(synced.changes().withheldQuotas().stream()
                .filter(quota -> AccessChanges.mayBelongTo(applications, AccessChanges.userOf(quota)))
                .map(AccessChanges::describe)
                .map("The %s differs, and is not copied because this cluster may need it."::formatted));
        findings.add(
                LeftBehind.USERS,
                true,
                synced.changes().withheldUsers().stream()
                        .filter(user -> AccessChanges.mayBelongTo(applications, user))
                        .map(
                                "User '%s' was changed or deleted in one cluster, and is not copied because this one may need it."
                                        ::formatted));
    }

    /** Only SCRAM users can be listed. Without a SASL listener here, clients have to change their logins in any case. */
    private CompletableFuture<?> missingUsers(SourceConnection connection, Applications applications) {
        if (connection.highest(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS) < 0) {
            return CompletableFuture.completedFuture(true);
        }
        var all = new DescribeUserScramCredentialsRequest(null);
        return SourceClient.call(connection.ready(), all, 0, 0, DescribeUserScramCredentialsResponse.class)
                .thenAcceptBoth(context.source().user(), (response, own) -> {
                    ClusterImage image = context.host().image();
                    boolean hasSasl = image.brokers().values().stream()
                            .flatMap(broker -> broker.endpoints().stream())
                            .anyMatch(endpoint -> endpoint.securityProtocol().startsWith("SASL"));
                    findings.add(
                            LeftBehind.USERS,
                            hasSasl,
                            response.results().stream()
                                    .map(DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult::user)
                                    .filter(user -> !user.equals(own)
                                            && !image.access().hasUser(user)
                                            && AccessChanges.mayBelongTo(applications, user))
                                    .sorted()
                                    .map("User '%s' has a SCRAM credential at the source, but none here."::formatted));
                });
    }
}
