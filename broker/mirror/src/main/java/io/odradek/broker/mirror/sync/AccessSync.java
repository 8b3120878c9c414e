package io.odradek.broker.mirror.sync;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorRecord;
import io.odradek.wire.control.mirror.SyncAccess;
import io.odradek.wire.message.DescribeClientQuotasRequest;
import io.odradek.wire.message.DescribeClientQuotasResponse;
import io.odradek.wire.message.ExportUsersRequest;
import io.odradek.wire.message.ExportUsersResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the source's client quotas, and an Odradek source's SCRAM users. It leaves alone those that were created here, and
 * creates no user whose name already has rights here. What the mirror's user may not read is not a problem, but a planned switch
 * reports it. Confined to {@link MirrorHost#loop}.
 */
record AccessSync(SyncContext context) {
    private static final int CHANGES_PER_COMMAND = 500;
    private static final String USER = "User:";

    CompletableFuture<SyncLoop.Round> round() {
        if (context.topics(context.host().image(), MirrorTopic::isCopying).isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        return sync().thenApply(refused -> new SyncLoop.Round(
                context.settings().get(MirrorKeys.REFRESH_MS),
                SyncContext.summarize("Some quotas were refused", refused)));
    }

    /** Completes with the quotas that were refused, each with the reason. */
    CompletableFuture<List<String>> sync() {
        return context.source().verified().thenCompose(connection -> {
            var users = users(connection);
            var quotas = quotas(connection);
            // The image is read last, so that it has every stop that a revocation followed.
            return CompletableFuture.allOf(users, quotas)
                    .thenCompose(_ -> Async.on(
                            context.host().loop(), context.host().controller().latestImage()))
                    .thenCompose(image -> {
                        List<SyncAccess> changes = new ArrayList<>();
                        users.join().ifPresent(ofSource -> followUsers(ofSource, image, changes));
                        quotas.join().ifPresent(ofSource -> followQuotas(ofSource, image, changes));
                        return submit(changes);
                    });
        });
    }

    /** Empty if they are not copied. */
    private CompletableFuture<Optional<List<ScramRecord>>> users(SourceConnection connection) {
        if (!isOn(MirrorKeys.USERS) || connection.highest(ApiKey.EXPORT_USERS) < 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return SourceClient.call(
                        connection.ready(), ExportUsersRequest.builder().build(), 0, 0, ExportUsersResponse.class)
                .thenApply(response -> {
                    try {
                        return isAllowed(response.errorCode(), "read the source's users")
                                ? Optional.of(SyncAccess.parseFrom(response.credentials())
                                        .getCredentialsList())
                                : Optional.empty();
                    } catch (InvalidProtocolBufferException _) {
                        throw MirrorException.retriable("The source sent malformed credentials.");
                    }
                });
    }

    /** A controller of an earlier release lacks the command. */
    private boolean isOn(ConfigKey<Boolean> key) {
        return context.settings().get(key) && new TopicOwners(context.host().image()).isEnabled();
    }

    private static boolean isAllowed(short errorCode, String action) {
        if (errorCode == ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
            return false;
        }
        MirrorException.check(errorCode, action);
        return true;
    }

    /** Empty if they are not copied. */
    CompletableFuture<Optional<List<ClientQuotaRecord>>> quotas(SourceConnection connection) {
        if (!isOn(MirrorKeys.QUOTAS) || connection.highest(ApiKey.DESCRIBE_CLIENT_QUOTAS) < 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var all = new DescribeClientQuotasRequest(List.of(), false);
        return SourceClient.call(connection.ready(), all, 0, 1, DescribeClientQuotasResponse.class)
                .thenApply(response -> Optional.ofNullable(response.entries())
                        .or(() -> Optional.of(List.of()))
                        .filter(_ -> isAllowed(response.errorCode(), "list the source's quotas"))
                        .map(entries ->
                                entries.stream().flatMap(AccessSync::records).toList()));
    }

    private static Stream<ClientQuotaRecord> records(DescribeClientQuotasResponse.EntryData entry) {
        Map<String, String> parts = new HashMap<>();
        entry.entity()
                .forEach(part -> parts.put(
                        part.entityType(), Objects.requireNonNullElse(part.entityName(), AccessImage.DEFAULT_NAME)));
        return entry.values().stream()
                .map(quota -> AccessRecords.quota(new AccessImage.QuotaEntity(parts), quota.key(), quota.value())
                        .getClientQuota());
    }

    private void followUsers(List<ScramRecord> ofSource, ClusterImage image, List<SyncAccess> changes) {
        Set<String> followed = Set.copyOf(record(image).getFollowedUsersList());
        Set<String> privileged = new HashSet<>(context.host().configs().ofThisBroker(image, SecurityKeys.SUPER_USERS));
        image.access().acls().forEach((id, acl) -> {
            if (!image.mirrors().acls().containsKey(id)) {
                privileged.add(acl.principal());
            }
        });
        Predicate<String> stays = staysAtSource(image);
        Map<AccessImage.ScramUser, ScramRecord> own = new HashMap<>();
        image.access()
                .credentials()
                .forEach((user, credential) ->
                        own.put(user, AccessRecords.scram(user, credential).getScram()));
        for (ScramRecord wanted : ofSource) {
            String user = wanted.getUser();
            boolean differs = !wanted.equals(own.remove(new AccessImage.ScramUser(user, wanted.getMechanism())));
            boolean allowed = followed.contains(user)
                    ? stays.test(user)
                    : !image.access().hasUser(user) && !privileged.contains(USER + user);
            if (differs && allowed) {
                changes.add(SyncAccess.newBuilder().addCredentials(wanted).build());
            }
        }
        own.keySet().stream()
                .filter(gone -> followed.contains(gone.user()) && stays.test(gone.user()))
                .forEach(gone -> changes.add(SyncAccess.newBuilder()
                        .addCredentials(AccessRecords.scram(gone, null).getScram())
                        .build()));
    }

    private void followQuotas(List<ClientQuotaRecord> ofSource, ClusterImage image, List<SyncAccess> changes) {
        Set<ClientQuotaRecord> followed = new LinkedHashSet<>(record(image).getFollowedQuotasList());
        Predicate<String> userStays = staysAtSource(image);
        Predicate<ClientQuotaRecord> stays = quota ->
                userStays.test(AccessRecords.entityOf(quota).parts().getOrDefault("user", AccessImage.DEFAULT_NAME));
        for (ClientQuotaRecord wanted : ofSource) {
            @Nullable Double own = image.access().quota(AccessRecords.entityOf(wanted), wanted.getKey());
            boolean isFollowed = followed.remove(wanted.toBuilder().clearValue().build());
            if ((own == null || (isFollowed && own != wanted.getValue())) && stays.test(wanted)) {
                changes.add(SyncAccess.newBuilder().addQuotas(wanted).build());
            }
        }
        followed.stream()
                .filter(stays)
                .forEach(gone ->
                        changes.add(SyncAccess.newBuilder().addQuotas(gone).build()));
    }

    private MirrorRecord record(ClusterImage image) {
        return context.settings().in(image).record();
    }

    /** Whether a user is known to have no application that has moved here. Those get locked out at the source. */
    private Predicate<String> staysAtSource(ClusterImage image) {
        var moved = MovedApplications.of(
                new TreeSet<>(context.topics(image, topic -> !topic.isRunning()).keySet()),
                image.access().acls().values());
        return user -> moved.topics().isEmpty() || (!user.isEmpty() && !moved.mayInclude(USER + user));
    }

    private CompletableFuture<List<String>> submit(List<SyncAccess> changes) {
        return Async.inChunks(changes, _ -> 1, CHANGES_PER_COMMAND, chunk -> {
            SyncAccess.Builder command = SyncAccess.newBuilder();
            chunk.forEach(command::mergeFrom);
            return context.submit(MirrorCommand.newBuilder().setSyncAccess(command))
                    .thenApply(result -> SyncContext.describe(result.getTopicErrorsList()));
        });
    }
}
