package io.odradek.it;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** MIT's Kerberos KDC on loopback, with all its files in one directory. */
final class Kdc implements AutoCloseable {
    static final String REALM = "ODRADEK.TEST";

    private static final String SERVER = "/usr/sbin/krb5kdc";
    private static final String ADMIN = "/usr/sbin/kadmin.local";
    private static final String KINIT = "/usr/bin/kinit";

    private final Path directory;
    private final Process process;

    Kdc(Path directory) throws IOException {
        if (!Stream.of(SERVER, ADMIN, KINIT).map(Path::of).allMatch(Files::isExecutable)) {
            Prerequisite.missing("no KDC is installed; run: apt-get install -y krb5-kdc krb5-admin-server krb5-user");
        }
        this.directory = directory;
        String address = "127.0.0.1:" + Ports.free();
        Files.writeString(configuration(), """
                [libdefaults]
                default_realm = %1$s
                dns_lookup_kdc = false
                dns_lookup_realm = false
                dns_canonicalize_hostname = false
                rdns = false
                qualify_shortname = ""
                udp_preference_limit = 1
                [realms]
                %1$s = {
                  kdc = %2$s
                  kdc_listen = %2$s
                  kdc_tcp_listen = %2$s
                  database_name = %3$s/principals
                  key_stash_file = %3$s/stash
                }
                [logging]
                default = FILE:%3$s/kdc.log
                """.formatted(REALM, address, directory));
        run(Command.of("/usr/sbin/kdb5_util", "create", "-s", "-P", "master"));
        ProcessBuilder server = new ProcessBuilder(SERVER, "-n")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("kdc.out").toFile());
        server.environment().putAll(environment());
        process = server.start();
        try {
            Await.until("the KDC starts", Duration.ofSeconds(30), () -> log().contains("commencing operation"));
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    Path configuration() {
        return directory.resolve("krb5.conf");
    }

    /** Environment variables for MIT Kerberos programs and libraries. */
    Map<String, String> environment() {
        return Map.of(
                "KRB5_CONFIG", configuration().toString(),
                "KRB5_KDC_PROFILE", configuration().toString(),
                "KRB5CCNAME", "FILE:" + directory.resolve("tickets"));
    }

    /** Adds a principal, and returns its keytab. */
    Path add(String principal, Duration ticketLife) {
        Path keytab = directory.resolve(principal.replace('/', '-') + ".keytab");
        run(Command.of(ADMIN, "addprinc", "-randkey", "-maxlife", ticketLife.toSeconds() + "s", principal));
        run(Command.of(ADMIN, "ktadd", "-k", keytab.toString(), principal));
        return keytab;
    }

    /** Fills the ticket cache of {@link #environment}. */
    void kinit(String principal, Path keytab) {
        run(Command.of(KINIT, "-k", "-t", keytab.toString(), principal));
    }

    private void run(Command command) {
        var _ = command.environment(environment()).run().ok();
    }

    private String log() throws IOException {
        Path log = directory.resolve("kdc.log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
