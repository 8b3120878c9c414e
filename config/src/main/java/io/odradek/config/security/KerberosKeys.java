package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofDouble;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/** The config keys of SASL GSSAPI (Kerberos). Each can also be set as {@code listener.name.NAME.KEY}. */
public final class KerberosKeys {
    private KerberosKeys() {}

    public static final ConfigKey<String> SERVICE_NAME = ofString(
            "sasl.kerberos.service.name",
            null,
            "The first component of the nodes' Kerberos principals, usually kafka. The JAAS option serviceName is equivalent.");
    public static final ConfigKey<List<String>> RULES = key(
            "sasl.kerberos.principal.to.local.rules",
            ConfigType.LIST,
            "DEFAULT",
            ValueRule.list(),
            "Maps Kerberos principals to users; the first matching rule applies, and a principal"
                    + " without one is rejected. DEFAULT takes the first component of principals in the"
                    + " default realm.");
    public static final ConfigKey<String> KINIT = ofString(
            "sasl.kerberos.kinit.cmd",
            "/usr/bin/kinit",
            "Run with -R to renew the node's ticket, if the JAAS option useTicketCache is true.");
    public static final ConfigKey<Double> RENEW_FACTOR = ofDouble(
            "sasl.kerberos.ticket.renew.window.factor",
            0.8,
            0,
            1,
            "The fraction of its ticket's lifetime after which a node logs in to the KDC again.");
    public static final ConfigKey<Double> RENEW_JITTER = ofDouble(
            "sasl.kerberos.ticket.renew.jitter",
            0.05,
            0,
            1,
            "The maximum random jitter added to sasl.kerberos.ticket.renew.window.factor.");
    public static final ConfigKey<Long> RELOGIN_MIN_MS = ofLong(
                    "sasl.kerberos.min.time.before.relogin",
                    60_000,
                    0,
                    "The shortest time in milliseconds between two logins, unless the ticket expires sooner.")
            .roundedUpTo(0);

    static final List<ConfigKey<?>> ALL =
            List.of(SERVICE_NAME, RULES, KINIT, RENEW_FACTOR, RENEW_JITTER, RELOGIN_MIN_MS);
}
