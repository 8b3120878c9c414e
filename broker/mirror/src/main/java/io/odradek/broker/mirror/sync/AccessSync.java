package io.odradek.broker.mirror.sync;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.mirror.ExportedAccess;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.SyncAccess;
import io.odradek.wire.message.DescribeClientQuotasRequest;
import io.odradek.wire.message.DescribeClientQuotasResponse;
import io.odradek.wire.message.ExportUsersRequest;
import io.odradek.wire.message.ExportUsersResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Follows the source's client quotas, and an Odradek source's SCRAM users. {@link AccessChanges} decides which. What the
 * mirror's user may not read is not a problem, but a planned switch reports it. Confined to {@link MirrorHost#loop}.
 */
record AccessSync(SyncContext context) {
    private static final int CHANGES_PER_COMMAND = 500;

    /** @param refused the quotas that this cluster has refused, each with the reason */
    record Result(List<String> refused, AccessChanges changes) {
        String problem() {
            String kept = SyncContext.summarize(
                    "Some changes at the source are not copied, because this cluster's applications may depend on them, so make them here if they should apply",
                    Stream.concat(
                                    changes.withheldUsers().stream().map("user '%s'"::formatted),
                                    changes.withheldQuotas().stream().map(AccessChanges::describe))
                            .toList());
            return (SyncContext.summarize("Some quotas were refused", refused) + " " + kept).strip();
        }
    }

    CompletableFuture<SyncLoop.Round> round() {
        if (context.topics(context.host().image(), MirrorTopic::isCopying).isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        return sync().thenApply(
                        result -> new SyncLoop.Round(context.settings().get(MirrorKeys.REFRESH_MS), result.problem()));
    }

    CompletableFuture<Result> sync() {
        return context.source().verified().thenCompose(connection -> {
            var users = users(connection);
            var quotas = quotas(connection);
            // The image is read last, so that it has every stop that a revocation followed.
            return CompletableFuture.allOf(users, quotas)
                    .thenCompose(_ -> Async.on(
                            context.host().loop(), context.host().controller().latestImage()))
                    .thenCompose(image -> {
                        var changes = new AccessChanges(
                                context,
                                image,
                                users.join()
                                        .orElse(ExportedAccess.getDefaultInstance())
                                        .getMirrorsList());
                        users.join().ifPresent(ofSource -> changes.followUsers(ofSource.getCredentialsList()));
                        quotas.join().ifPresent(changes::followQuotas);
                        return submit(changes.due()).thenApply(refused -> new Result(refused, changes));
                    });
        });
    }

    /** Empty if they are not copied. */
    private CompletableFuture<Optional<ExportedAccess>> users(SourceConnection connection) {
        if (!context.settings().get(MirrorKeys.USERS) || connection.highest(ApiKey.EXPORT_USERS) < 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return SourceClient.call(
                        connection.ready(), ExportUsersRequest.builder().build(), 0, 0, ExportUsersResponse.class)
                .thenApply(response -> {
                    try {
                        return isAllowed(response.errorCode(), "read the source's users")
                                ? Optional.of(ExportedAccess.parseFrom(response.credentials()))
                                : Optional.empty();
                    } catch (InvalidProtocolBufferException _) {
                        throw MirrorException.retriable("The source sent malformed credentials.");
                    }
                });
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
        if (!context.settings().get(MirrorKeys.QUOTAS) || connection.highest(ApiKey.DESCRIBE_CLIENT_QUOTAS) < 0) {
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

    private CompletableFuture<List<String>> submit(List<SyncAccess> changes) {
        return Async.inChunks(changes, _ -> 1, CHANGES_PER_COMMAND, chunk -> {
            SyncAccess.Builder command = SyncAccess.newBuilder();
            chunk.forEach(command::mergeFrom);
            return context.submit(MirrorCommand.newBuilder().setSyncAccess(command))
                    .thenApply(result -> SyncContext.describe(result.getTopicErrorsList()));
        });
    }
}
