package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.BlockingAuthExecutor;
import io.odradek.broker.sasl.JaasEntry;
import io.odradek.broker.sasl.KerberosLogin;
import io.odradek.broker.sasl.KerberosMechanism;
import io.odradek.broker.sasl.KerberosPrincipalMapper;
import io.odradek.broker.sasl.KerberosTickets;
import io.odradek.broker.sasl.OAuthBearerLogin;
import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.sasl.PluginLogin;
import io.odradek.broker.sasl.RefreshSchedule;
import io.odradek.broker.sasl.RefreshingCredential;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.TokenRetriever;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.KerberosKeys;
import io.odradek.config.security.LoginKeys;
import io.odradek.config.security.SaslKeys;
import io.odradek.log.io.Disk;
import io.odradek.wire.plugin.PluginException;
import io.odradek.wire.plugin.SaslClientPlugin;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Builds a login from the SASL configs of a Kafka client, within the {@link LoginAllowLists}. */
final class ClientLoginConfigurer implements SaslConfigs {
    private static final long STEP_TIMEOUT_MS = 10_000;

    /** The mirror retries by itself. */
    private static final RefreshingCredential.RetryPolicy NO_RETRY = new RefreshingCredential.RetryPolicy(1, 1);

    private static final List<String> PASSWORD_MECHANISMS =
            List.of(PlainMechanism.NAME, "SCRAM-SHA-256", "SCRAM-SHA-512");

    /** See {@link ClientLogins#ClientLogins}. */
    record Host(BrokerConfig config, RandomGenerator random, Disk disk, Executor blocking) {}

    private final Host host;
    private final Map<String, String> configs;
    private final LoginAllowLists allowed;

    ClientLoginConfigurer(Host host, Map<String, String> configs) {
        this.host = host;
        this.configs = configs;
        this.allowed = new LoginAllowLists(host.config);
    }

    @Override
    public <T> Optional<T> find(ConfigKey<T> key) {
        return Optional.ofNullable(configs.get(key.name())).map(key::parse);
    }

    /**
     * Blocks for the first token or ticket.
     *
     * @throws ConfigException if the configs are invalid or not allowed, or there are no credentials
     */
    ClientLogin login() {
        String jaas = get(MirrorKeys.JAAS);
        if (jaas.isEmpty()) {
            throw incomplete();
        }
        JaasEntry entry = JaasContext.parse(SaslKeys.JAAS, jaas);
        String mechanism = find(MirrorKeys.MECHANISM)
                .or(() -> Optional.of(KerberosMechanism.NAME)
                        .filter(_ -> entry.module().equals(JaasContext.KERBEROS)))
                .orElseThrow(ClientLoginConfigurer::incomplete);
        JaasContext.requireAllowed(entry.module(), SaslKeys.JAAS);
        List<String> plugins = pluginClasses(entry);
        plugins.forEach(allowed::checkClass);
        if (mechanism.equals(KerberosMechanism.NAME) || entry.module().equals(JaasContext.KERBEROS)) {
            if (!plugins.isEmpty()
                    || !mechanism.equals(KerberosMechanism.NAME)
                    || !entry.module().equals(JaasContext.KERBEROS)) {
                throw new ConfigException("Kerberos needs sasl.mechanism=GSSAPI and %s, without a plug-in."
                        .formatted(JaasContext.KERBEROS));
            }
            return kerberos(entry);
        }
        if (!plugins.isEmpty()) {
            return plugin(mechanism, entry);
        }
        return mechanism.equals(OAuthBearerMechanism.NAME) ? oauth(entry) : password(mechanism, entry);
    }

    private static ConfigException incomplete() {
        return new ConfigException("SASL needs sasl.mechanism and sasl.jaas.config.");
    }

    /** The named classes that are not built in. */
    private List<String> pluginClasses(JaasEntry entry) {
        return Stream.concat(
                        Stream.of(entry.module()).filter(module -> !JaasContext.BUILT_IN.contains(module)),
                        Stream.of(LoginKeys.LOGIN_HANDLER, LoginKeys.CLIENT_HANDLER)
                                .flatMap(builtIn -> Stream.ofNullable(configs.get(builtIn.name()))
                                        .filter(name -> builtIn.problem(name).isPresent())
                                        .map(String::strip)))
                .toList();
    }

    private ClientLogin password(String mechanism, JaasEntry entry) {
        if (!PASSWORD_MECHANISMS.contains(mechanism)) {
            throw new ConfigException("sasl.mechanism=%s is not built in: name its login module in %s."
                    .formatted(mechanism, SaslKeys.JAAS));
        }
        String user = entry.options().getOrDefault("username", "");
        String password = entry.options().getOrDefault("password", "");
        if (entry.module().equals(JaasContext.OAUTH)
                || !Set.of("username", "password", "serviceName")
                        .containsAll(entry.options().keySet())
                || user.isEmpty()
                || password.isEmpty()) {
            throw new ConfigException("%s must be %s or %s, with only the options username and password."
                    .formatted(SaslKeys.JAAS, JaasContext.PLAIN, JaasContext.SCRAM));
        }
        return new ClientLogin(
                ClientLogins.withPassword(mechanism, user, password, host.random),
                () -> CompletableFuture.completedFuture(true),
                () -> {});
    }

    private ClientLogin oauth(JaasEntry entry) {
        if (!entry.module().equals(JaasContext.OAUTH)
                || !entry.options().keySet().stream()
                        .allMatch(option -> option.matches("clientId|clientSecret|scope|extension_.*|ssl\\..*"))) {
            throw new ConfigException(
                    "%s must be %s, with only the options clientId, clientSecret, scope, extension_* and ssl.*. Other options need a plug-in in %s."
                            .formatted(SaslKeys.JAAS, JaasContext.OAUTH, LoginKeys.LOGIN_HANDLER.name()));
        }
        checkResources(entry);
        OAuthClientConfigurer oauth = oauthClient(entry);
        Map<String, String> extensions = oauth.extensions();
        TokenRetriever retriever = oauth.retriever(find(LoginKeys.TOKEN_URL)
                .filter(url -> !url.isEmpty())
                .orElseThrow(() -> new ConfigException("OAUTHBEARER needs %s, or a plug-in in %s."
                        .formatted(LoginKeys.TOKEN_URL.name(), LoginKeys.LOGIN_HANDLER.name()))));
        return renewing(
                retriever,
                oauth.schedule(retriever.endpoint().isFile()),
                token -> new OAuthBearerLogin(token, extensions),
                () -> {});
    }

    private OAuthClientConfigurer oauthClient(JaasEntry entry) {
        return new OAuthClientConfigurer(this, new JaasContext(SaslKeys.JAAS, List.of(entry)), host.disk);
    }

    private void checkResources(JaasEntry entry) {
        allowed.checkOptions(entry);
        find(LoginKeys.TOKEN_URL)
                .filter(url -> !url.isEmpty())
                .ifPresent(url -> allowed.checkUrl(LoginKeys.TOKEN_URL.name(), url));
    }

    private ClientLogin kerberos(JaasEntry entry) {
        String service = KerberosConfigurer.serviceName(this, new JaasContext(SaslKeys.JAAS, List.of(entry)))
                .orElseThrow(() -> new ConfigException(
                        "GSSAPI needs %s: the first component of the source brokers' principals, usually kafka."
                                .formatted(KerberosKeys.SERVICE_NAME.name())));
        JaasEntry explicit = withoutDefaultFiles(entry);
        allowed.checkOptions(explicit);
        var steps = new BlockingAuthExecutor(host.blocking, STEP_TIMEOUT_MS);
        return renewing(
                new KerberosTickets(List.of(explicit), ""),
                KerberosConfigurer.schedule(this),
                ticket -> new KerberosLogin(ticket, service, new KerberosPrincipalMapper(List.of(), ""), steps),
                () -> {});
    }

    /** The default keytab and ticket cache are the broker's own. Options that only affect its process are dropped too. */
    private static JaasEntry withoutDefaultFiles(JaasEntry entry) {
        Map<String, String> options = new HashMap<>(entry.options());
        options.keySet().retainAll(Set.of("principal", "refreshKrb5Config"));
        if (uses(entry, "useKeyTab", "keyTab")) {
            copy(entry, options, "useKeyTab", "keyTab");
        }
        if (uses(entry, "useTicketCache", "ticketCache")) {
            copy(entry, options, "useTicketCache", "ticketCache", "renewTGT");
        }
        if (!options.containsKey("keyTab") && !options.containsKey("ticketCache")) {
            throw new ConfigException(
                    "%s must name a file: set useKeyTab=true keyTab=\"...\", or useTicketCache=true ticketCache=\"...\"."
                            .formatted(SaslKeys.JAAS));
        }
        return new JaasEntry(entry.module(), entry.flag(), options);
    }

    private static boolean uses(JaasEntry entry, String flag, String file) {
        return Boolean.parseBoolean(entry.options().get(flag))
                && entry.options().containsKey(file);
    }

    private static void copy(JaasEntry from, Map<String, String> to, String... options) {
        for (String option : options) {
            Optional.ofNullable(from.options().get(option)).ifPresent(value -> to.put(option, value));
        }
    }

    private ClientLogin plugin(String mechanism, JaasEntry entry) {
        checkResources(entry);
        SaslClientPlugin plugin;
        try {
            plugin = host.config.plugins().saslClient(mechanism, entry.toEntry(), configs);
        } catch (PluginException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
        return renewing(
                new PluginLogin.Source(plugin),
                oauthClient(entry).schedule(false),
                credentials -> new PluginLogin(mechanism, credentials),
                plugin::close);
    }

    private <T> ClientLogin renewing(
            RefreshingCredential.Source<T> source,
            RefreshSchedule schedule,
            Function<RefreshingCredential<T>, SaslLogin> login,
            Runnable closer) {
        try {
            var credential = new RefreshingCredential<>(source, schedule, NO_RETRY, host.random);
            return new ClientLogin(login.apply(credential), () -> credential.refreshIfDue(host.blocking), closer);
        } catch (IOException e) {
            closer.run();
            throw new ConfigException(
                    "Failed to get %s: %s.".formatted(source.name(), AuthFailureMessages.describe(e)));
        }
    }
}
