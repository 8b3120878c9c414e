package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ApiKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An authorizer plug-in's decisions for one request. Guards are synchronous, so an evaluation first runs with every
 * undecided action assumed to be allowed. Its result is discarded, the plug-in decides those actions in one call, and
 * the evaluation runs again. Only a run without undecided actions counts. Thread-safe.
 */
final class PluginDecisions implements AuthorizationDecisions {
    /**
     * A guard needs at most four calls, for alternatives and dependent parts. Whatever is undecided after this many is
     * denied.
     */
    private static final int CALLS_MAX = 6;

    private final PluginAuthorizer plugin;
    private final RequestContext context;
    private final ApiKey key;
    private final Supplier<ClusterImage> metadata;
    private final Consumer<RuntimeException> failed;
    private final Map<AclAction, Boolean> known = new ConcurrentHashMap<>();
    private PluginAuthorizer.@Nullable RegexClient regexClient;

    /** @param failed receives what an evaluation or its continuation throws */
    PluginDecisions(
            PluginAuthorizer plugin,
            RequestContext context,
            ApiKey key,
            Supplier<ClusterImage> metadata,
            Consumer<RuntimeException> failed) {
        this.plugin = plugin;
        this.context = context;
        this.key = key;
        this.metadata = metadata;
        this.failed = failed;
    }

    @Override
    public ClientPermissions decided() {
        return permissions(action -> known.getOrDefault(action.withoutAlternative(), false));
    }

    private ClientPermissions permissions(Predicate<AclAction> grants) {
        return new ClientPermissions(context.principal(), false, false, grants);
    }

    @Override
    public <T> void evaluate(Function<ClientPermissions, T> evaluation, Consumer<T> callback) {
        evaluate(false, evaluation, callback);
    }

    /**
     * @param audited whether a denial rejects the request rather than just filtering its response
     */
    <T> void evaluate(boolean audited, Function<ClientPermissions, T> evaluation, Consumer<T> callback) {
        run(audited, evaluation, callback, CALLS_MAX);
    }

    private <T> void run(
            boolean audited, Function<ClientPermissions, T> evaluation, Consumer<T> callback, int callsLeft) {
        try {
            Set<AclAction> undecided = new LinkedHashSet<>();
            T result = evaluation.apply(
                    callsLeft == 0
                            ? decided()
                            : permissions(action -> presume(action.withoutAlternative(), undecided)));
            if (undecided.isEmpty()) {
                callback.accept(result);
                return;
            }
            var _ = plugin.authorize(context, key, List.copyOf(undecided), audited)
                    .thenAccept(results -> {
                        known.putAll(results);
                        context.shard().execute(() -> run(audited, evaluation, callback, callsLeft - 1));
                    });
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }

    private boolean presume(AclAction action, Set<AclAction> undecided) {
        @Nullable Boolean granted = known.get(action);
        if (granted == null) {
            undecided.add(action);
            return true;
        }
        return granted;
    }

    @Override
    public @Nullable List<String> describable(List<String> topics) {
        return describableTopics().filter(topics, source());
    }

    @Override
    public Object version() {
        return describableTopics().version(source());
    }

    private DescribableTopics.Source source() {
        return new DescribableTopics.Source(
                actions -> plugin.authorize(context, key, actions, false),
                metadata.get(),
                context.shard().nanoTime());
    }

    private synchronized DescribableTopics describableTopics() {
        if (regexClient == null) {
            regexClient = plugin.regexClient(context);
        }
        return regexClient.topics();
    }
}
