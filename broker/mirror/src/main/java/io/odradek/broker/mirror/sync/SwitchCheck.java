package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeUserScramCredentialsRequest;
import io.odradek.wire.message.DescribeUserScramCredentialsResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what a planned switch of some topics would leave at the source. Confined to {@link MirrorHost#loop}. */
public final class SwitchCheck {
    private static final int FINDINGS_PER_KIND = 50;

    /** Topics that have shared a transaction this recently belong to one application. */
    private static final long SHARING_MS = 600_000;

    private final SyncContext context;
    private final Map<String, MirrorTopic> topics;
    private final Predicate<String> chosen;
    private final StopOptions options;
    private final List<Finding> findings = new ArrayList<>();

    private SwitchCheck(SyncContext context, Predicate<String> chosen, StopOptions options) {
        this.context = context;
        this.topics = context.topics(context.host().image(), MirrorTopic::isRunning);
        this.chosen = chosen;
        this.options = options;
        topics.keySet().removeIf(chosen.negate());
    }

    /**
     * It first brings the configs, users, quotas and share groups up to date, as the mirror would anyway. A finding of a kind that
     * {@code options} accept does not block.
     *
     * @param chosen the topic names that the switch matches
     */
    public static CompletableFuture<List<Finding>> of(
            SyncContext context, Predicate<String> chosen, StopOptions options) {
        var check = new SwitchCheck(context, chosen, options);
        return context.source()
                .metadata(null)
                .thenCompose(source -> context.source()
                        .verified()
                        .thenCompose(connection -> CompletableFuture.allOf(
                                check.producers(),
                                check.groups(source),
                                check.shareGroups(),
                                check.settings(connection).thenCompose(_ -> check.users(connection)),
                                check.topics(source, connection))))
                .thenApply(_ -> check.findings.stream()
                        .sorted(Comparator.comparing(finding -> LeftBehind.valueOf(finding.kind())))
                        .toList());
    }

    static boolean accepts(StopOptions options, LeftBehind kind) {
        return options.getAcceptedList().contains(kind.name())
                || (kind == LeftBehind.CLIENTS && options.getMoveClients());
    }

    private void add(LeftBehind kind, boolean blocks, Stream<String> messages) {
        List<String> all = messages.toList();
        Stream<String> rest = Stream.of("There are %d more of this kind.".formatted(all.size() - FINDINGS_PER_KIND))
                .filter(_ -> all.size() > FINDINGS_PER_KIND);
        Stream.concat(all.stream().limit(FINDINGS_PER_KIND), rest)
                .forEach(message -> findings.add(new Finding(kind.name(), message, blocks && !accepts(options, kind))));
    }

    private CompletableFuture<?> producers() {
        int quietMs = context.settings().get(MirrorKeys.QUIET_MS);
        return context.progress(topics.keySet())
                .thenAccept(described -> add(
                        LeftBehind.CLIENTS,
                        true,
                        described.stream()
                                .filter(topic -> !topic.name().equals(SchemasTopic.NAME))
                                .filter(topic ->
                                        topic.partitions().stream().anyMatch(partition -> isBusy(partition, quietMs)))
                                .map(topic ->
                                        "'%s' has not been seen without new records at the source for switch.quiet.ms (%d ms)."
                                                .formatted(topic.name(), quietMs))));
    }

    /** A leader of an earlier release reports neither this nor a recovery offset. */
    private static boolean isBusy(DescribeMirrorsResponse.DescribedPartition partition, int quietMs) {
        boolean reports = partition.recoveryOffset() >= 0 || partition.offset() < 0;
        return reports && quietMs > 0 && partition.quietMs() < quietMs;
    }

    private CompletableFuture<?> groups(SourceMetadata source) {
        return SourceGroups.readAll(context, source, topics.keySet()).thenCompose(groups -> {
            Predicate<String> copied = group -> context.settings().matches(MirrorKeys.GROUPS, group);
            add(
                    LeftBehind.GROUPS,
                    false,
                    groups.hidden().stream()
                            .filter(copied)
                            .map(
                                    "The mirror's user may not describe group '%s', so any offsets that it has are not copied."
                                            ::formatted));
            add(
                    LeftBehind.GROUPS,
                    false,
                    groups.byTopic().values().stream()
                            .flatMap(List::stream)
                            .map(GroupOffsets::getGroup)
                            .filter(copied.negate())
                            .distinct()
                            .sorted()
                            .map("Group '%s' has offsets, but groups.include leaves it out."::formatted));
            return SourceMembers.read(context, source, topics.keySet(), groups)
                    .thenAccept(members -> add(LeftBehind.CLIENTS, true, members.stream()));
        });
    }

    private CompletableFuture<?> shareGroups() {
        return new ShareOffsetSync(context)
                .sync(topics, false)
                .thenAccept(skipped -> add(
                        LeftBehind.GROUPS,
                        true,
                        skipped.stream().map("The offsets of a share group are not copied: %s"::formatted)));
    }

    private CompletableFuture<?> settings(SourceConnection connection) {
        var access = new AccessSync(context);
        return CompletableFuture.allOf(
                TopicSync.configure(context, topics)
                        .thenAccept(refused -> add(
                                LeftBehind.SETTINGS,
                                true,
                                SyncContext.describe(refused).stream()
                                        .map("The configs of a topic were refused here: %s"::formatted))),
                new FollowedConfigs(context)
                        .unknown(topics.keySet())
                        .thenAccept(unknown -> add(LeftBehind.SETTINGS, true, unknown.stream())),
                access.sync()
                        .thenAccept(refused -> add(
                                LeftBehind.SETTINGS,
                                true,
                                refused.stream().map("A quota was refused here: %s"::formatted))),
                access.quotas(connection)
                        .thenAccept(quotas -> add(
                                LeftBehind.SETTINGS,
                                false,
                                Stream.of(
                                                "Quotas are not copied. That needs Kafka 2.6, DescribeConfigs on the source cluster and mirror.version 2.")
                                        .filter(_ -> quotas.isEmpty()
                                                && context.settings().get(MirrorKeys.QUOTAS)))));
    }

    /** Only SCRAM users can be listed. Without a SASL listener here, clients have to change their logins in any case. */
    private CompletableFuture<?> users(SourceConnection connection) {
        if (connection.highest(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS) < 0) {
            return CompletableFuture.completedFuture(true);
        }
        var all = new DescribeUserScramCredentialsRequest(null);
        return SourceClient.call(connection.ready(), all, 0, 0, DescribeUserScramCredentialsResponse.class)
                .thenAcceptBoth(context.source().user(), (response, own) -> {
                    ClusterImage image = context.host().image();
                    var application = MovedApplications.of(
                            new TreeSet<>(topics.keySet()),
                            image.access().acls().values());
                    boolean hasSasl = image.brokers().values().stream()
                            .flatMap(broker -> broker.endpoints().stream())
                            .anyMatch(endpoint -> endpoint.securityProtocol().startsWith("SASL"));
                    add(
                            LeftBehind.USERS,
                            hasSasl,
                            response.results().stream()
                                    .map(DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult::user)
                                    .filter(user -> !user.equals(own)
                                            && !image.access().hasUser(user)
                                            && application.mayInclude("User:" + user))
                                    .sorted()
                                    .map("User '%s' has a SCRAM credential at the source, but none here."::formatted));
                });
    }

    private CompletableFuture<?> topics(SourceMetadata source, SourceConnection connection) {
        ClusterImage image = context.host().image();
        Set<String> known = context.topics(image, _ -> true).keySet();
        add(
                LeftBehind.TOPICS,
                true,
                source.topics().keySet().stream()
                        .filter(name -> chosen.test(name) && context.settings().follows(name) && !known.contains(name))
                        .filter(image.topicIds()::containsKey)
                        .map("'%s' is not mirrored, because a topic of that name exists here."::formatted));
        if (connection.highest(ApiKey.TAKE_CUT) < 0 || !context.settings().get(MirrorKeys.CUTS)) {
            return CompletableFuture.completedFuture(true);
        }
        Set<String> moved = context.topics(image, topic -> !topic.isRunning()).keySet();
        Predicate<String> stays = name -> source.topics().containsKey(name)
                && !moved.contains(name)
                && !(chosen.test(name)
                        && (known.contains(name) || context.settings().follows(name)));
        // A cut of no topic has the history too.
        return SourceCut.take(context, connection, List.of(), SHARING_MS)
                .thenAccept(taken -> add(
                        LeftBehind.TOPICS,
                        true,
                        taken.cut().getHistory().getProducersList().stream()
                                .map(producer ->
                                        new TreeSet<>(producer.getAgesMsMap().keySet()))
                                .flatMap(shared -> shared.stream()
                                        .filter(topics::containsKey)
                                        .limit(1)
                                        .flatMap(moving -> shared.stream()
                                                .filter(stays)
                                                .map(name -> "'%s' stays, but shares transactions with '%s'."
                                                        .formatted(name, moving))))
                                .distinct()));
    }
}
