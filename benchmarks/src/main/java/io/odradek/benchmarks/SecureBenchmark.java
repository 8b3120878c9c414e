package io.odradek.benchmarks;

import io.odradek.benchmarks.load.CpuTime;
import io.odradek.benchmarks.load.LoginLoad;
import io.odradek.benchmarks.load.WarmClients;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.SecureListeners;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Measures the cost of security by running the same load as a plaintext super user, as a SCRAM user subject to ACLs,
 * and as such a user over TLS. Also measures the cost of one authentication.
 *
 * @param seconds roughly how long each user writes per round
 */
record SecureBenchmark(int seconds) implements Benchmark {
    private static final int LOGINS = 1_500;
    private static final int LOGINS_TO_WARM_UP = 6_000;
    private static final String TOPIC = "sealed";
    private static final int RECORD_BYTES = 1_000;
    private static final Map<String, String> TOPIC_SETTINGS =
            Map.of("min.insync.replicas", "2", "retention.bytes", "1000000000");

    /** The users run in many short slices, in rotating order, so that background noise affects all of them equally. */
    private static final int SLICES_PER_SECOND = 3;

    private static final int WRITTEN_PER_SLICE = 10_000;
    private static final int READ_PER_SLICE = 100_000;

    /** A difference of 1 % only shows in many back-to-back pairs of runs that each take milliseconds. */
    private static final int PAIRS_PER_SECOND = 100;

    private static final int WRITTEN_PER_PAIR = 500;

    /** A client configuration and its measurements so far. */
    private record User(String label, WarmClients clients, Totals written, Totals read) {
        User(String label, Properties settings) {
            this(label, new WarmClients(settings, TOPIC), new Totals(), new Totals());
        }
    }

    private interface Load {
        void run() throws Exception;
    }

    /** Totals over several slices. Confined to the benchmark's thread. */
    private static final class Totals {
        private long nanos;
        private double cpuSeconds;
        private long records;

        private void add(ProcessCluster cluster, long count, Load load) throws Exception {
            CpuTime before = CpuTime.of(cluster);
            long start = System.nanoTime();
            load.run();
            nanos += System.nanoTime() - start;
            cpuSeconds += CpuTime.of(cluster).since(before).sum();
            records += count;
        }

        private void report(Trial trial, String label) {
            trial.add(label, Unit.RECORDS_PER_SECOND, records / (nanos / 1e9));
            trial.add(label + ": all nodes", Unit.CPU_SECONDS_PER_GB, cpuSeconds / (records * (RECORD_BYTES / 1e9)));
        }
    }

    @Override
    public void run(Trial trial) throws Exception {
        var secureListener = SecureListeners.with(
                Path.of("benchmarks/target/keys"), new Distribution(Path.of("deploy/target/odradek")));
        var cluster = trial.warm(secureListener.settings(), warm -> warmUp(warm, secureListener));
        for (User user : runUsers(cluster, secureListener)) {
            user.written.report(trial, user.label + ", write");
            user.read.report(trial, user.label + ", read");
        }
        trial.add("write rate with ACLs, relative to none", Unit.PERCENT, 100 * rateWithAcls(cluster, secureListener));
        CpuTime before = CpuTime.of(cluster);
        LoginLoad.perform(LOGINS, cluster, secureListener);
        trial.add("one login", Unit.CPU_MS, CpuTime.of(cluster).since(before).sum() * 1_000 / LOGINS);
    }

    private List<User> runUsers(ProcessCluster cluster, SecureListeners listener) throws Exception {
        List<User> users = List.of(
                new User("plain", settings(listener, "PLAINTEXT", cluster.bootstrap())),
                new User(
                        "SCRAM and ACLs",
                        settings(listener, "SASL_PLAINTEXT", SecureListeners.plaintextBootstrap(cluster))),
                new User("SCRAM, TLS and ACLs", settings(listener, "SASL_SSL", SecureListeners.bootstrap(cluster))));
        try {
            for (User user : users) {
                user.clients.write(WRITTEN_PER_SLICE, RECORD_BYTES);
                user.clients.read(WRITTEN_PER_SLICE);
            }
            List<User> order = new ArrayList<>(users);
            for (int i = 0; i < SLICES_PER_SECOND * seconds; i++) {
                Collections.rotate(order, 1);
                for (User user : order) {
                    user.written.add(
                            cluster, WRITTEN_PER_SLICE, () -> user.clients.write(WRITTEN_PER_SLICE, RECORD_BYTES));
                    user.read.add(cluster, READ_PER_SLICE, () -> user.clients.read(READ_PER_SLICE));
                }
            }
        } finally {
            users.forEach(user -> user.clients.close());
        }
        return users;
    }

    /**
     * Returns the write rate of a user subject to ACLs relative to that of a super user, who bypasses them: the median
     * of many pairs.
     */
    private double rateWithAcls(ProcessCluster cluster, SecureListeners listener) throws Exception {
        double[] ratios = new double[PAIRS_PER_SECOND * seconds];
        try (var superUser = new WarmClients(settings(listener, "PLAINTEXT", cluster.bootstrap()), TOPIC);
                var withAcls = new WarmClients(
                        settings(listener, "SASL_PLAINTEXT", SecureListeners.plaintextBootstrap(cluster)), TOPIC)) {
            for (int i = 0; i < ratios.length; i++) {
                // Alternate which of the two runs first.
                ratios[i] = i % 2 == 0 ? nanos(superUser) / nanos(withAcls) : 1 / (nanos(withAcls) / nanos(superUser));
            }
        }
        Arrays.sort(ratios);
        return ratios[ratios.length / 2];
    }

    private static double nanos(WarmClients clients) throws Exception {
        long start = System.nanoTime();
        clients.write(WRITTEN_PER_PAIR, RECORD_BYTES);
        return (double) (System.nanoTime() - start);
    }

    private static Properties settings(SecureListeners listener, String protocol, String bootstrap) {
        Properties settings = listener.clientSettings();
        settings.put("security.protocol", protocol);
        settings.put("bootstrap.servers", bootstrap);
        return settings;
    }

    private void warmUp(ProcessCluster cluster, SecureListeners listener) throws Exception {
        listener.createUser(cluster);
        cluster.createTopic(TOPIC, 1, 3, TOPIC_SETTINGS);
        try (var first = new WarmClients(settings(listener, "PLAINTEXT", cluster.bootstrap()), TOPIC)) {
            first.write(READ_PER_SLICE, RECORD_BYTES);
        }
        LoginLoad.perform(LOGINS_TO_WARM_UP, cluster, listener);
        runUsers(cluster, listener);
        runUsers(cluster, listener);
    }
}
