package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.JaasEntry;
import io.odradek.broker.sasl.PlainLogin;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.config.key.ConfigException;
import io.odradek.config.security.SaslKeys;
import io.odradek.controller.image.ScramHash;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Builds a password login from the SASL configs of a Kafka client. */
public final class ClientLogins {
    private ClientLogins() {}

    /**
     * @param mechanism PLAIN, or one of SCRAM
     * @throws ConfigException if {@code jaas} is not a password login; the message does not quote it
     */
    public static SaslLogin of(String mechanism, String jaas, RandomGenerator random) {
        JaasEntry entry = JaasContext.parse(SaslKeys.JAAS, jaas);
        String user = entry.options().getOrDefault("username", "");
        String password = entry.options().getOrDefault("password", "");
        if (!List.of(JaasContext.PLAIN, JaasContext.SCRAM).contains(entry.module())
                || !entry.options().keySet().equals(Set.of("username", "password"))
                || user.isEmpty()
                || password.isEmpty()) {
            throw new ConfigException("%s must be %s or %s, with only the options username and password."
                    .formatted(SaslKeys.JAAS, JaasContext.PLAIN, JaasContext.SCRAM));
        }
        return of(mechanism, user, password, random);
    }

    static SaslLogin of(String mechanism, String user, String password, RandomGenerator random) {
        return mechanism.equals(PlainMechanism.NAME)
                ? new PlainLogin(user, password)
                : new ScramLogin(ScramHash.ofMechanism(mechanism), user, password, random);
    }
}
