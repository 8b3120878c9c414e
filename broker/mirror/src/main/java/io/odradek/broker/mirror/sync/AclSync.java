package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.Applications;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import io.odradek.wire.control.mirror.SyncAcls;
import io.odradek.wire.control.mirror.TopicError;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeAclsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Follows the source's ACLs for the mirrored topics and groups, and for transactional ids. It never copies an ACL of the
 * cluster, a token or a user: those would let the source's administrators run this cluster. Confined to {@link MirrorHost#loop}.
 */
record AclSync(SyncContext context) {
    private static final byte ANY = 1;
    private static final int CHANGES_PER_COMMAND = 1_000;

    /**
     * @param ofSource all of the source's ACLs, without this mirror's fences
     * @param refused the resources whose ACLs this cluster has refused, each with the reason
     * @param withheld the ACLs that were not added or removed for the sake of stopped topics
     */
    record Result(
            Set<AccessImage.Acl> ofSource, List<String> refused, List<AccessImage.Acl> withheld, boolean isCompared) {
        static final Result NONE = new Result(Set.of(), List.of(), List.of(), false);

        String problem() {
            String kept = SyncContext.summarize(
                    "Some changes of the source's ACLs would affect the applications of stopped topics, so make them here if they should apply",
                    withheld.stream().map(AclSync::describe).distinct().toList());
            return (SyncContext.summarize("Some ACLs were refused", refused) + " " + kept).strip();
        }
    }

    static String describe(AccessImage.Acl acl) {
        return "%s on '%s'".formatted(acl.principal(), acl.resourceName());
    }

    CompletableFuture<SyncLoop.Round> round() {
        if (!context.settings().get(MirrorKeys.ACLS)
                || context.topics(context.host().image(), MirrorTopic::isCopying)
                        .isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        return sync().thenApply(
                        result -> new SyncLoop.Round(context.settings().get(MirrorKeys.REFRESH_MS), result.problem()));
    }

    CompletableFuture<Result> sync() {
        var all = new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY);
        // The metadata request makes sure of the cluster. The image is read last, so that it has every stop that a
        // revocation followed.
        return context.source()
                .metadata(List.of())
                .thenCompose(_ -> SourceClient.call(context.source().any(), all, 1, 3, DescribeAclsResponse.class))
                .thenCompose(response -> response.errorCode() == ErrorCode.SECURITY_DISABLED.code()
                        ? CompletableFuture.completedFuture(Result.NONE)
                        : Async.on(
                                        context.host().loop(),
                                        context.host().controller().latestImage())
                                .thenCompose(image -> follow(parse(response), image)));
    }

    static Set<AccessImage.Acl> parse(DescribeAclsResponse response) {
        if (response.errorCode() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
            throw new MirrorException(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "The mirror's user needs Describe on the source cluster; or set acls.enable=false.");
        }
        MirrorException.check(response.errorCode(), "list the source's ACLs");
        Set<AccessImage.Acl> ofSource = new LinkedHashSet<>();
        response.resources()
                .forEach(resource -> resource.acls()
                        .forEach(acl -> ofSource.add(new AccessImage.Acl(
                                resource.resourceType(),
                                resource.resourceName(),
                                resource.patternType(),
                                acl.principal(),
                                acl.host(),
                                acl.operation(),
                                acl.permissionType()))));
        return ofSource;
    }

    private CompletableFuture<Result> follow(Set<AccessImage.Acl> ofSource, ClusterImage image) {
        var topics = new TreeSet<>(context.topics(image, MirrorTopic::isCopying).keySet());
        context.topics(image, topic -> topic.record().getClaim().getByAcl())
                .keySet()
                .forEach(name -> ofSource.remove(AclFence.denial(name)));
        Set<AccessImage.Acl> own = new HashSet<>(image.access().acls().values());
        var moved = Applications.of(
                context.topics(image, topic -> !topic.isRunning()).keySet(), own);
        List<SyncAcls> changes = new ArrayList<>();
        List<AccessImage.Acl> withheld = new ArrayList<>();
        // No allowance is ever in effect without the denials, so those are added first, and one that is withheld holds
        // it back.
        Map<Integer, Set<String>> deniedByType = new HashMap<>();
        for (AccessImage.Acl acl : ofSource.stream()
                .filter(acl -> isFollowed(acl, topics) && !own.contains(acl))
                .sorted(Comparator.comparingInt(AccessImage.Acl::permission))
                .toList()) {
            Set<String> denied = deniedByType.computeIfAbsent(acl.resourceType(), _ -> new HashSet<>());
            boolean allows = acl.permission() == Applications.ALLOW;
            if (moved.areAffectedBy(acl) || (allows && Applications.appliesTo(acl, denied))) {
                withheld.add(acl);
                if (!allows) {
                    denied.add(acl.principal());
                }
            } else {
                changes.add(SyncAcls.newBuilder()
                        .addAdd(AccessRecords.acl(Uuids.ZERO, acl).getAcl())
                        .build());
            }
        }
        new TreeMap<>(image.mirrors().acls()).forEach((id, mirror) -> {
            AccessImage.@Nullable Acl acl = image.access().acls().get(id);
            if (!mirror.equals(context.settings().name())
                    || (acl != null && (!isFollowed(acl, topics) || ofSource.contains(acl)))) {
                return;
            }
            if (acl != null && moved.areAffectedBy(acl)) {
                withheld.add(acl);
            } else {
                changes.add(SyncAcls.newBuilder().addRemove(Uuids.toProto(id)).build());
            }
        });
        return submit(changes).thenApply(failed -> new Result(ofSource, SyncContext.describe(failed), withheld, true));
    }

    /** Completes with the resources whose ACLs were refused. */
    private CompletableFuture<List<TopicError>> submit(List<SyncAcls> changes) {
        return Async.inChunks(changes, _ -> 1, CHANGES_PER_COMMAND, chunk -> {
            SyncAcls.Builder command = SyncAcls.newBuilder();
            chunk.forEach(command::mergeFrom);
            return context.submit(MirrorCommand.newBuilder().setSyncAcls(command))
                    .thenApply(MirrorResult::getTopicErrorsList);
        });
    }

    private boolean isFollowed(AccessImage.Acl acl, TreeSet<String> topics) {
        String name = acl.resourceName();
        boolean prefixed = acl.patternType() == AclFilter.PREFIXED;
        return switch (acl.resourceType()) {
            case Applications.TOPIC -> Applications.covers(acl, topics);
            case Applications.GROUP ->
                !context.settings().get(MirrorKeys.GROUPS).isEmpty()
                        && (prefixed || name.equals("*") || context.settings().matches(MirrorKeys.GROUPS, name));
            case Applications.TRANSACTIONAL_ID -> true;
            default -> false;
        };
    }
}
