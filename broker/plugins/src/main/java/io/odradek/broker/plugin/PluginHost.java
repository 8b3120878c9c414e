package io.odradek.broker.plugin;

import io.odradek.wire.plugin.AuthorizerPlugin;
import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.Plugins;
import io.odradek.wire.plugin.PolicyPlugin;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import io.odradek.wire.plugin.SaslClientPlugin;
import io.odradek.wire.plugin.SaslServerPlugin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads, configures and closes a node's plug-ins. Thread-safe. */
public final class PluginHost implements Plugins {
    private static final Logger LOG = LoggerFactory.getLogger(PluginHost.class);

    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String BUILDER = "principal.builder.class";

    private final Map<String, String> classes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> originals = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final PluginConfigs configs;
    private final PluginLimits limits;
    private final Map<String, Object> adapters = new HashMap<>();
    private final List<Supplier<CompletableFuture<Boolean>>> closers = new ArrayList<>();
    private final Map<PluginExecutor, SaslClientAdapter> logins = new ConcurrentHashMap<>();
    private @Nullable Metrics metrics;

    /** Loads one plug-in, on its executor. */
    private interface Loader<A> {
        Loaded<A> load(String className, PluginExecutor executor) throws Exception;
    }

    private record Loaded<A>(A adapter, AutoCloseable plugin) {}

    /**
     * @param classes the keys that name a class that is not built in, each with that class
     * @param properties the node's static configuration
     */
    public PluginHost(Map<String, String> classes, Map<String, String> properties) {
        this.classes.putAll(classes);
        this.originals.putAll(properties);
        this.configs = new PluginConfigs(properties);
        this.limits = PluginLimits.of(properties);
    }

    @Override
    public Optional<AuthorizerPlugin> authorizer() {
        if (!classes.containsKey(AUTHORIZER)) {
            return Optional.empty();
        }
        // As in Apache Kafka, the controller listener's builder restores the principals of forwarded requests.
        String controllerListener = originals
                .getOrDefault("controller.listener.names", "")
                .split(",", -1)[0]
                .strip();
        @Nullable
        PrincipalBuilderAdapter builder = builderAdapter(controllerListener).orElse(null);
        return load(AUTHORIZER, "", (className, executor) -> {
            Authorizer authorizer = PluginClasses.create(className, Authorizer.class);
            AuthorizerAdapter.checkSupported(authorizer);
            return new Loaded<>(
                    new AuthorizerAdapter(authorizer, builder, executor),
                    configure(authorizer, authorizer, AUTHORIZER));
        });
    }

    @Override
    public Optional<PrincipalBuilderPlugin> principalBuilder(String listener) {
        return builderAdapter(listener).map(adapter -> adapter);
    }

    private Optional<PrincipalBuilderAdapter> builderAdapter(String listener) {
        String listenerKey = PluginConfigs.prefix(listener) + BUILDER;
        return load(originals.containsKey(listenerKey) ? listenerKey : BUILDER, listener, (className, executor) -> {
            var adapter = new PrincipalBuilderAdapter(className, listener, configs.forListener(listener), executor);
            return new Loaded<>(adapter, () -> {});
        });
    }

    @Override
    public Optional<SaslServerPlugin> saslServer(String listener, String mechanism, List<AppConfigurationEntry> jaas) {
        String key = PluginConfigs.prefix(listener)
                + mechanism.toLowerCase(Locale.ROOT)
                + ".sasl.server.callback.handler.class";
        return load(key, listener, (className, executor) -> {
            var handler = PluginClasses.create(className, AuthenticateCallbackHandler.class);
            var adapter = new SaslServerAdapter(mechanism, handler, executor);
            handler.configure(configs.forListener(listener), mechanism, jaas);
            return new Loaded<>(adapter, handler::close);
        });
    }

    @Override
    public SaslClientPlugin saslClient(String mechanism, AppConfigurationEntry jaas, Map<String, String> properties) {
        var executor = new PluginExecutor("sasl.mechanism", mechanism, limits);
        try {
            SaslClientAdapter login =
                    executor.callAtStart(() -> new SaslClientAdapter(mechanism, jaas, properties, executor, () -> {
                        var _ = closeLogin(executor);
                    }));
            logins.put(executor, login);
            return login;
        } catch (PluginException e) {
            var _ = executor.close(() -> {});
            throw e;
        }
    }

    private CompletableFuture<Boolean> closeLogin(PluginExecutor executor) {
        @Nullable SaslClientAdapter login = logins.remove(executor);
        return login == null ? CompletableFuture.completedFuture(true) : executor.close(login::closeHandlers);
    }

    @Override
    public Optional<PolicyPlugin<PolicyPlugin.NewTopic>> createTopicPolicy() {
        String key = "create.topic.policy.class.name";
        return load(key, "", (className, executor) -> {
            CreateTopicPolicy policy = PluginClasses.create(className, CreateTopicPolicy.class);
            return new Loaded<>(PolicyAdapter.of(policy, executor), configure(policy, policy, key));
        });
    }

    @Override
    public Optional<PolicyPlugin<PolicyPlugin.ConfigChange>> alterConfigPolicy() {
        String key = "alter.config.policy.class.name";
        return load(key, "", (className, executor) -> {
            AlterConfigPolicy policy = PluginClasses.create(className, AlterConfigPolicy.class);
            return new Loaded<>(PolicyAdapter.of(policy, executor), configure(policy, policy, key));
        });
    }

    @SuppressWarnings("unchecked") // A key always has the same adapter type.
    private synchronized <A> Optional<A> load(String key, String listener, Loader<A> loader) {
        @Nullable String className = classes.get(key);
        if (className == null) {
            return Optional.empty();
        }
        return Optional.of((A) adapters.computeIfAbsent(key + " " + listener, _ -> {
            PluginExecutor executor = new PluginExecutor(key, className, limits);
            Loaded<A> loaded = executor.callAtStart(() -> loader.load(className, executor));
            closers.add(() -> executor.close(loaded.plugin()));
            LOG.info(
                    "Loaded the plug-in {}={}{}",
                    key,
                    className,
                    listener.isEmpty() ? "" : " for listener " + listener);
            return loaded.adapter();
        }));
    }

    /** Returns what closes the plug-in. One that is {@link Monitorable} gets its metrics published by JMX (KIP-877). */
    private AutoCloseable configure(Configurable plugin, AutoCloseable closer, String key) {
        plugin.configure(configs.forNode());
        if (!(plugin instanceof Monitorable)) {
            return closer;
        }
        if (metrics == null) { // Guarded by the lock that load() holds while it waits for this call.
            metrics = new Metrics(
                    new MetricConfig(),
                    new ArrayList<>(List.of(new JmxReporter())),
                    Time.SYSTEM,
                    new KafkaMetricsContext("kafka.server"));
        }
        return Plugin.wrapInstance(plugin, metrics, key);
    }

    @Override
    public synchronized void close() {
        logins.keySet().forEach(executor -> closers.add(() -> closeLogin(executor)));
        closers.stream().map(Supplier::get).toList().forEach(CompletableFuture::join);
        closers.clear();
        if (metrics != null) {
            metrics.close();
        }
    }
}
