package io.odradek.broker.mirror;

import com.google.re2j.Pattern;
import io.odradek.broker.mirror.cluster.OwnCluster;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceAccess;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.sync.SwitchCheck;
import io.odradek.broker.mirror.sync.SyncContext;
import io.odradek.broker.mirror.sync.TopicStarter;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.config.ClientFileKeys;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.control.mirror.ChangePhase;
import io.odradek.wire.control.mirror.ConfigureMirror;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.control.mirror.TopicError;
import io.odradek.wire.control.mirror.TopicIds;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves AlterMirrors. It resolves patterns and contacts the source, which the controller does not. Confined to {@link MirrorHost#loop}. */
final class MirrorAdmin {
    private static final int SOURCE_CLIENTS_MAX = 4;

    private final MirrorHost host;
    private final OwnCluster cluster;
    private int sourceClients;

    MirrorAdmin(MirrorHost host, OwnCluster cluster) {
        this.host = host;
        this.cluster = cluster;
    }

    CompletableFuture<AlterMirrorsResponse> alter(RequestContext client, AlterMirrorsRequest request) {
        MirrorAction action = Stream.of(MirrorAction.values())
                .filter(known -> known.name().equals(request.action()))
                .findFirst()
                .orElseThrow(() -> invalid("This broker does not know the action '" + request.action() + "'."));
        if (!request.configs().isEmpty() && action != MirrorAction.CREATE && action != MirrorAction.ALTER) {
            throw invalid(action + " takes no configs.");
        }
        if (request.force() && action != MirrorAction.START && action != MirrorAction.STOP) {
            throw invalid(action + " cannot be forced.");
        }
        if (!request.only().isEmpty() && action != MirrorAction.START) {
            throw invalid(action + " takes no list of topics.");
        }
        StopOptions options = StopRequests.options(request, action);
        // The previous command may have gone to another broker.
        CompletableFuture<ClusterImage> latest =
                Async.on(host.loop(), host.controller().latestImage());
        if (action == MirrorAction.CHECK) {
            return latest.thenCompose(image -> check(request, options, image));
        }
        return latest.thenCompose(image -> switch (action) {
                    case CREATE, ALTER -> configure(client, request, action == MirrorAction.CREATE, image);
                    case DELETE ->
                        submit(client, request, MirrorCommand.newBuilder().setDelete(true), List.of());
                    case START -> start(client, request, MirrorSettings.of(image, request.mirror()));
                    case PAUSE -> change(client, request, ChangePhase.Action.PAUSE, options, image);
                    case RESUME -> change(client, request, ChangePhase.Action.RESUME, options, image);
                    case RECOVER -> change(client, request, ChangePhase.Action.RECOVER, options, image);
                    case STOP -> change(client, request, StopRequests.action(request), options, image);
                    case RECLAIM -> reclaim(client, request, image);
                    case CHECK -> throw new IllegalStateException("A check changes no topic");
                })
                .thenApply(topics -> AlterMirrorsResponse.builder()
                        .topics(topics.stream()
                                .map(topic -> new AlterMirrorsResponse.TopicResult(
                                        topic.getTopic(),
                                        (short) topic.getErrorCode(),
                                        topic.getErrorCode() == 0 ? null : topic.getMessage()))
                                .toList())
                        .build());
    }

    private static MirrorException invalid(String message) {
        return new MirrorException(ErrorCode.INVALID_REQUEST, message);
    }

    private CompletableFuture<List<TopicError>> submit(
            RequestContext client, AlterMirrorsRequest request, MirrorCommand.Builder command, List<String> topics) {
        return host.submit(client, request.mirror(), command, host.loop())
                .thenApply(_ -> topics.stream()
                        .map(name -> TopicError.newBuilder().setTopic(name).build())
                        .toList());
    }

    /** Checks what the controller cannot: the expressions, the login, and the keystore and truststore on this broker. */
    private CompletableFuture<List<TopicError>> configure(
            RequestContext client, AlterMirrorsRequest request, boolean create, ClusterImage image) {
        ConfigureMirror.Builder change = ConfigureMirror.newBuilder().setCreate(create);
        Map<String, String> configs = new TreeMap<>(
                create ? Map.of() : MirrorSettings.of(image, request.mirror()).configs());
        for (AlterMirrorsRequest.MirrorConfig config : request.configs()) {
            if (ClientFileKeys.isIgnored(config.name())) {
                continue;
            }
            @Nullable String value = config.value();
            @Nullable ResourceKey<?> key = MirrorKeys.all().get(config.name());
            if (value == null) {
                change.addRemove(config.name());
                configs.remove(config.name());
            } else if (key == null || key.key().problem(value).isPresent()) {
                // The controller has the message for that.
                return submit(
                        client,
                        request,
                        MirrorCommand.newBuilder().setConfigure(change.putSet(config.name(), value)),
                        List.of());
            } else {
                change.putSet(config.name(), value);
                configs.put(config.name(), value);
            }
        }
        MirrorKeys.PATTERNS.forEach(key -> MirrorSettings.compile(key.in(configs)));
        return SourceAccess.open(host, configs, host.loop())
                .thenCompose(
                        _ -> submit(client, request, MirrorCommand.newBuilder().setConfigure(change), List.of()));
    }

    private CompletableFuture<List<TopicError>> start(
            RequestContext client, AlterMirrorsRequest request, MirrorSettings settings) {
        return withSource(settings, context -> TopicStarter.start(context, client, request));
    }

    private <T> CompletableFuture<T> withSource(
            MirrorSettings settings, Function<SyncContext, CompletableFuture<T>> work) {
        if (sourceClients >= SOURCE_CLIENTS_MAX) {
            throw new MirrorException(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    "This broker is starting or checking other topics; try again later.");
        }
        sourceClients++;
        var context = new SyncContext(host, new SourceClient(host, settings, host.loop()), cluster);
        return Async.start(host.loop(), () -> work.apply(context)).whenComplete((_, _) -> {
            sourceClients--;
            context.source().close();
        });
    }

    private CompletableFuture<AlterMirrorsResponse> check(
            AlterMirrorsRequest request, StopOptions options, ClusterImage image) {
        Pattern pattern = MirrorSettings.compile(request.topics());
        return withSource(
                        MirrorSettings.of(image, request.mirror()),
                        context -> SwitchCheck.of(
                                context, pattern::matches, !request.topics().equals(".*"), options))
                .thenApply(findings ->
                        AlterMirrorsResponse.builder().findings(findings).build());
    }

    private CompletableFuture<List<TopicError>> reclaim(
            RequestContext client, AlterMirrorsRequest request, ClusterImage image) {
        Pattern pattern = MirrorSettings.compile(request.topics());
        List<TopicImage> topics = image.mirrors().owners().keySet().stream()
                .filter(new TopicOwners(image)::isFenced)
                .flatMap(id -> image.topic(id).stream())
                .filter(topic -> pattern.matches(topic.name()))
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
        var ids = TopicIds.newBuilder()
                .addAllIds(Uuids.toProto(topics.stream().map(TopicImage::id).toList()));
        return submit(
                client,
                request,
                MirrorCommand.newBuilder().setReclaim(ids),
                topics.stream().map(TopicImage::name).toList());
    }

    private CompletableFuture<List<TopicError>> change(
            RequestContext client,
            AlterMirrorsRequest request,
            ChangePhase.Action action,
            StopOptions options,
            ClusterImage image) {
        MirrorSettings settings = MirrorSettings.of(image, request.mirror());
        String mirror = settings.name();
        Pattern pattern = MirrorSettings.compile(request.topics());
        boolean stops = request.action().equals(MirrorAction.STOP.name());
        boolean withSchemas = stops && endsAllTopics(settings, request.topics(), pattern, image);
        List<TopicImage> topics = image.mirrors().topicsOf(mirror).stream()
                .filter(topic -> topic.isRunning() || stops)
                .flatMap(topic -> image.topic(topic.id()).stream())
                .filter(topic -> pattern.matches(topic.name())
                        || (withSchemas && topic.name().equals(SchemasTopic.NAME)))
                .sorted(Comparator.comparing(TopicImage::name))
                .toList();
        ChangePhase.Builder change = ChangePhase.newBuilder()
                .setAction(action)
                .setStop(options)
                .setRegex(request.topics())
                .setKnownTopics(image.mirrors().topicsOf(mirror).size())
                .addAllTopicIds(
                        Uuids.toProto(topics.stream().map(TopicImage::id).toList()));
        if (action == ChangePhase.Action.PAUSE || action == ChangePhase.Action.RESUME) {
            change.addAllCancelledSwitches(cancelledSwitches(settings, pattern, image));
        }
        return submit(
                client,
                request,
                MirrorCommand.newBuilder().setChangePhase(change),
                topics.stream().map(TopicImage::name).toList());
    }

    /** The waiting switches all of whose topics match {@code withdrawn}. */
    private static Set<String> cancelledSwitches(MirrorSettings settings, Pattern withdrawn, ClusterImage image) {
        Set<String> cancelled = new TreeSet<>();
        Set<String> continuing = new TreeSet<>();
        image.mirrors().topicsOf(settings.name()).stream()
                .filter(topic -> topic.phase() == MirrorPhase.DRAINING)
                .flatMap(topic -> image.topic(topic.id()).stream())
                .map(TopicImage::name)
                .forEach(name -> (withdrawn.matches(name) ? cancelled : continuing).addAll(settings.switchesOf(name)));
        cancelled.removeAll(continuing);
        return cancelled;
    }

    /** Whether a stop leaves no topic, running or yet to be created, that needs {@code _schemas} to be copied. */
    private static boolean endsAllTopics(MirrorSettings settings, String regex, Pattern stopped, ClusterImage image) {
        return settings.record().getRulesList().stream()
                        .allMatch(rule -> !rule.getInclude() || rule.getRegex().equals(regex))
                && image.mirrors().topicsOf(settings.name()).stream()
                        .filter(MirrorTopic::isRunning)
                        .flatMap(topic -> image.topic(topic.id()).stream())
                        .allMatch(topic ->
                                stopped.matches(topic.name()) || topic.name().equals(SchemasTopic.NAME));
    }
}
