package io.odradek.broker.sasl;

import io.odradek.broker.sasl.RefreshingCredential.Expiring;
import io.odradek.broker.sasl.RefreshingCredential.RejectedCredentialsException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs this node in to the KDC with the JDK's Krb5LoginModule. Each login yields a new subject, so that handshakes in flight keep
 * their credentials.
 *
 * @param modules Krb5LoginModule entries only
 * @param kinit the command that renews a ticket cache; empty if another process does that
 */
public record KerberosTickets(List<JaasEntry> modules, String kinit) implements RefreshingCredential.Source<Subject> {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosTickets.class);
    private static final long KINIT_SECONDS = 30;

    @Override
    public Expiring<Subject> fetch() throws IOException {
        Configuration configuration = new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return modules.stream().map(JaasEntry::toEntry).toArray(AppConfigurationEntry[]::new);
            }
        };
        Subject subject = new Subject();
        try {
            new LoginContext("KafkaServer", subject, KerberosTickets::refusePrompt, configuration).login();
        } catch (LoginException e) {
            throw new RejectedCredentialsException(AuthFailureMessages.describe(e));
        }
        if (subject.getPrincipals(KerberosPrincipal.class).isEmpty()) {
            throw new RejectedCredentialsException("the JAAS option principal must name one principal");
        }
        long expiresAtMs = subject.getPrivateCredentials(KerberosTicket.class).stream()
                .mapToLong(ticket -> ticket.getEndTime().toInstant().toEpochMilli())
                .min()
                .orElse(Long.MAX_VALUE);
        return new Expiring<>(subject, expiresAtMs);
    }

    private static void refusePrompt(Callback[] callbacks) throws UnsupportedCallbackException {
        throw new UnsupportedCallbackException(
                callbacks[0], "the keytab is missing, unreadable or has no key for the principal");
    }

    @Override
    public Expiring<Subject> refresh() throws IOException {
        if (!kinit.isEmpty()
                && modules.stream()
                        .anyMatch(
                                module -> Boolean.parseBoolean(module.options().get("useTicketCache")))) {
            renewTicketCache();
        }
        return fetch();
    }

    /** A failure is only logged: another process may keep the cache current. */
    private void renewTicketCache() {
        try {
            Process process = new ProcessBuilder(kinit, "-R")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                if (!process.waitFor(KINIT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                    throw new IOException("it failed or timed out");
                }
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            LOG.warn(
                    "Failed to renew the Kerberos ticket cache with {} -R: {}", kinit, AuthFailureMessages.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String name() {
        return "the Kerberos ticket";
    }

    /** The full name of a subject that {@link #fetch} returned. */
    static String principal(Subject subject) {
        return subject.getPrincipals(KerberosPrincipal.class).iterator().next().getName();
    }

    /** The default realm of krb5.conf; empty if it has none. */
    public static String defaultRealm() {
        try {
            return new KerberosPrincipal("any").getRealm();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
