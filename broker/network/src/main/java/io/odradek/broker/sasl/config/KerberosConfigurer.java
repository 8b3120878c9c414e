package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.AuthFailureMessages;
import io.odradek.broker.sasl.KerberosLogin;
import io.odradek.broker.sasl.KerberosMechanism;
import io.odradek.broker.sasl.KerberosPrincipalMapper;
import io.odradek.broker.sasl.KerberosTickets;
import io.odradek.broker.sasl.RefreshSchedule;
import io.odradek.broker.sasl.RefreshingCredential;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.KerberosKeys;
import java.io.IOException;
import java.util.Optional;

/**
 * Builds the server mechanism and the client login of SASL/GSSAPI for one listener. Each method logs in to the KDC, and
 * throws {@link ConfigException} if that fails.
 */
record KerberosConfigurer(SaslSettings settings, JaasContext jaas, SaslRuntime runtime) {
    private static final RefreshingCredential.RetryPolicy BACKOFF = new RefreshingCredential.RetryPolicy(1_000, 10_000);

    /** The server side uses only the keytab, so it has no ticket to renew. */
    SaslMechanism mechanism() {
        KerberosPrincipalMapper rules = rules();
        boolean pluginMapsNames = settings.config()
                .plugins()
                .principalBuilder(settings.listener())
                .isPresent();
        try {
            return new KerberosMechanism(
                    tickets().fetch().value(), pluginMapsNames ? Optional::of : rules::user, runtime.accepting());
        } catch (IOException e) {
            throw loginFailed(e);
        }
    }

    SaslLogin login() {
        KerberosPrincipalMapper rules = rules();
        String service = serviceName(settings, jaas)
                .orElseThrow(() -> new ConfigException(
                        ("Nodes authenticate with GSSAPI on the listener %s, but %s is not set: set it to"
                                        + " the first component of their principals, usually kafka.")
                                .formatted(settings.listener(), KerberosKeys.SERVICE_NAME.name())));
        try {
            var ticket = new RefreshingCredential<>(tickets(), schedule(settings), BACKOFF, runtime.random());
            runtime.background().accept("odradek-kerberos-refresh", ticket::refreshForever);
            return new KerberosLogin(ticket, service, rules, runtime.connecting());
        } catch (IOException e) {
            throw loginFailed(e);
        }
    }

    static RefreshSchedule schedule(SaslConfigs settings) {
        return new RefreshSchedule(
                settings.get(KerberosKeys.RENEW_FACTOR),
                settings.get(KerberosKeys.RENEW_JITTER),
                settings.get(KerberosKeys.RELOGIN_MIN_MS),
                0,
                Long.MAX_VALUE);
    }

    private KerberosTickets tickets() {
        if (jaas.named(JaasContext.KERBEROS).isEmpty()) {
            throw new ConfigException(
                    "The listener %s uses GSSAPI, but has no Kerberos login: add %s required useKeyTab=true storeKey=true keyTab=\"...\" principal=\"kafka/HOST@REALM\"; to %s."
                            .formatted(settings.listener(), JaasContext.KERBEROS, jaas.source()));
        }
        return new KerberosTickets(jaas.named(JaasContext.KERBEROS), settings.get(KerberosKeys.KINIT));
    }

    private ConfigException loginFailed(IOException e) {
        return new ConfigException(
                "The Kerberos login of the listener %s failed: %s. Check principal, keyTab, useKeyTab=true and storeKey=true in %s, and the KDC in krb5.conf."
                        .formatted(settings.listener(), AuthFailureMessages.describe(e), jaas.source()));
    }

    private KerberosPrincipalMapper rules() {
        try {
            return new KerberosPrincipalMapper(settings.get(KerberosKeys.RULES), KerberosTickets.defaultRealm());
        } catch (IllegalArgumentException e) {
            throw new ConfigException("%s cannot be read: %s.".formatted(KerberosKeys.RULES.name(), e.getMessage()));
        }
    }

    static Optional<String> serviceName(SaslConfigs settings, JaasContext jaas) {
        String key = KerberosKeys.SERVICE_NAME.name();
        Optional<String> configured = settings.find(KerberosKeys.SERVICE_NAME).filter(name -> !name.isEmpty());
        Optional<String> inJaas = jaas.option(JaasContext.KERBEROS, "serviceName");
        if (configured.isPresent() && inJaas.isPresent() && !configured.equals(inJaas)) {
            throw new ConfigException("%s is '%s', but serviceName in %s is '%s': remove one of them."
                    .formatted(
                            key,
                            ConfigKey.displayValue(configured.get()),
                            jaas.source(),
                            ConfigKey.displayValue(inJaas.get())));
        }
        return configured.or(() -> inJaas);
    }
}
