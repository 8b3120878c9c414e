package io.odradek.it.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** One small plug-in for each interface. They use Apache Kafka's classes only, and fail on request. */
public final class SamplePlugins {
    private SamplePlugins() {}

    /** Throws if {@code text} ends in {@code PLUGIN-throws}, and blocks if it ends in {@code PLUGIN-hangs}. */
    private static void failOnRequest(String pluginName, String text) {
        if (text.endsWith(pluginName + "-throws")) {
            throw new IllegalStateException("sample failure\nforged line");
        } else if (text.endsWith(pluginName + "-hangs")) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Accepts the password {@code NAME-SUFFIX} by PLAIN and SCRAM, with the suffix from the JAAS options. */
    public static final class Passwords implements AuthenticateCallbackHandler {
        private String suffix = "";

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            suffix = "-" + jaas.getFirst().getOptions().get("suffix");
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            String user = "";
            for (Callback callback : callbacks) {
                switch (callback) {
                    case NameCallback name -> user = name.getDefaultName();
                    case PlainAuthenticateCallback plain ->
                        plain.authenticated(new String(plain.password()).equals(user + suffix));
                    case ScramCredentialCallback scram -> {
                        try {
                            var formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
                            scram.scramCredential(formatter.generateCredential(user + suffix, 4096));
                        } catch (NoSuchAlgorithmException e) {
                            throw new IOException(e);
                        }
                    }
                    default -> throw new UnsupportedCallbackException(callback);
                }
            }
            failOnRequest("handler", user);
        }

        @Override
        public void close() {}
    }

    /** The team is not part of the name, so an authorizer knows it only if it gets the builder's own object. */
    public static final class Member extends KafkaPrincipal {
        private final String team;

        Member(String name, String team) {
            super("Member", name);
            this.team = team;
        }
    }

    /** Turns the SASL user {@code TEAM.NAME} into a {@link Member}. */
    public static final class Members implements KafkaPrincipalBuilder {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            if (!(context instanceof SaslAuthenticationContext sasl)) {
                return KafkaPrincipal.ANONYMOUS;
            }
            failOnRequest("builder", sasl.server().getAuthorizationID());
            return parse(sasl.server().getAuthorizationID());
        }

        private static KafkaPrincipal parse(String user) {
            int dot = user.indexOf('.');
            return dot < 0 ? KafkaPrincipal.ANONYMOUS : new Member(user.substring(dot + 1), user.substring(0, dot));
        }

        @Override
        public byte[] serialize(KafkaPrincipal principal) {
            return (principal instanceof Member member ? member.team + "." + member.getName() : "-").getBytes(UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            return parse(new String(bytes, UTF_8));
        }
    }

    /** A member may use the resources that begin with the team's name, and ANONYMOUS everything. ACLs are only stored. */
    public static final class Teams implements Authorizer {
        private final Set<AclBinding> acls = ConcurrentHashMap.newKeySet();

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo server) {
            return server.endpoints().stream()
                    .collect(Collectors.toMap(endpoint -> endpoint, _ -> CompletableFuture.completedFuture(null)));
        }

        @Override
        public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
            return actions.stream()
                    .map(action -> allows(context.principal(), action)
                            ? AuthorizationResult.ALLOWED
                            : AuthorizationResult.DENIED)
                    .toList();
        }

        private static boolean allows(KafkaPrincipal principal, Action action) {
            if (!(principal instanceof Member member)) {
                return principal.equals(KafkaPrincipal.ANONYMOUS);
            }
            String name = action.resourcePattern().name();
            failOnRequest("authorizer", name);
            return action.resourcePattern().resourceType() != ResourceType.CLUSTER && name.startsWith(member.team);
        }

        @Override
        public List<? extends CompletionStage<AclCreateResult>> createAcls(
                AuthorizableRequestContext context, List<AclBinding> bindings) {
            acls.addAll(bindings);
            return bindings.stream()
                    .map(_ -> CompletableFuture.completedFuture(AclCreateResult.SUCCESS))
                    .toList();
        }

        @Override
        public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
                AuthorizableRequestContext context, List<AclBindingFilter> filters) {
            return filters.stream()
                    .map(filter -> {
                        Collection<AclDeleteResult.AclBindingDeleteResult> deleted = acls.stream()
                                .filter(filter::matches)
                                .map(AclDeleteResult.AclBindingDeleteResult::new)
                                .toList();
                        acls.removeIf(filter::matches);
                        return CompletableFuture.completedFuture(new AclDeleteResult(deleted));
                    })
                    .toList();
        }

        @Override
        public Iterable<AclBinding> acls(AclBindingFilter filter) {
            return acls.stream().filter(filter::matches).toList();
        }

        @Override
        public void close() {}
    }

    /** Rejects names that contain {@code sample.banned}, and echoes the request in its error message. */
    public static final class TopicNames implements CreateTopicPolicy {
        private String banned = "";

        @Override
        public void configure(Map<String, ?> configs) {
            banned = (String) Objects.requireNonNull(configs.get("sample.banned"));
        }

        @Override
        public void validate(CreateTopicPolicy.RequestMetadata topic) {
            failOnRequest("policy", topic.topic());
            if (topic.topic().contains(banned)) {
                throw new PolicyViolationException("banned: %s %s %s %s"
                        .formatted(
                                topic.numPartitions(),
                                topic.replicationFactor(),
                                topic.replicasAssignments(),
                                topic.configs()));
            }
        }

        @Override
        public void close() {}
    }

    /** Rejects {@code cleanup.policy=delete,compact}. */
    public static final class OneCleanupPolicy implements AlterConfigPolicy {
        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void validate(AlterConfigPolicy.RequestMetadata change) {
            if (String.valueOf(change.configs().get("cleanup.policy")).contains(",")) {
                throw new PolicyViolationException(change.resource().name() + " may not have " + change.configs());
            }
        }

        @Override
        public void close() {}
    }

    /** Provides its parameters, and {@code loaders}: the name of its class loader, and whether the node's has Apache's classes. */
    public static final class Parameters implements ConfigProvider {
        private Map<String, ?> parameters = Map.of();

        @Override
        public void configure(Map<String, ?> configs) {
            parameters = configs;
        }

        @Override
        public ConfigData get(String path) {
            return get(path, parameters.keySet());
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            boolean onNodePath =
                    ClassLoader.getSystemResource(Configurable.class.getName().replace('.', '/') + ".class") != null;
            String loaders = getClass().getClassLoader().getName() + "-" + onNodePath;
            return new ConfigData(keys.stream()
                    .collect(Collectors.toMap(
                            key -> key, key -> key.equals("loaders") ? loaders : String.valueOf(parameters.get(key)))));
        }

        @Override
        public void close() {}
    }
}
