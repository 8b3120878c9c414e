package io.odradek.testkit;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.security.Security;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** The application that {@link FreshJvmIT} runs. It has nothing but the kit on its class path. */
final class FreshJvmProbe {
    private FreshJvmProbe() {}

    public static void main(String[] args) {
        // The JDK initializes some of this on first use.
        globalState();
        Map<String, Object> before = globalState();
        try (var cluster = OdradekCluster.builder().brokers(2).topic("t", 1).start()) {
            cluster.leader("t", 0).kill();
            cluster.clearFaults();
        }
        globalState().forEach((name, value) -> {
            if (!value.equals(before.get(name))) {
                System.out.println(name + " changed from " + before.get(name) + " to " + value);
            }
        });
        System.out.println("done");
    }

    private static Map<String, Object> globalState() {
        var state = new TreeMap<String, Object>();
        System.getProperties().forEach((key, value) -> state.put("property " + key, value));
        state.put("property count", state.size());
        state.put("locale", List.of(Locale.getDefault(), Locale.getDefault(Locale.Category.FORMAT)));
        state.put("time zone", TimeZone.getDefault().getID());
        state.put("streams", List.of(System.out, System.err));
        state.put("context loader", Thread.currentThread().getContextClassLoader());
        state.put("exception handler", String.valueOf(Thread.getDefaultUncaughtExceptionHandler()));
        state.put("security providers", Arrays.toString(Security.getProviders()));
        state.put(
                "MBeans",
                new TreeSet<>(ManagementFactory.getPlatformMBeanServer().queryNames(null, null)));
        state.put("temporary files", List.of(new File(System.getProperty("java.io.tmpdir")).list()));
        for (String name : Collections.list(LogManager.getLogManager().getLoggerNames())) {
            Logger logger = Logger.getLogger(name);
            if (logger.getLevel() != null || logger.getHandlers().length > 0 || !logger.getUseParentHandlers()) {
                state.put("logger " + name, logger.getLevel() + Arrays.toString(logger.getHandlers()));
            }
        }
        return state;
    }
}
