package io.odradek.broker.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.odradek.common.version.BuildInfo;

/** Registers the process metrics: version, memory, threads, file descriptors and CPU. */
public final class ProcessMetrics {
    private ProcessMetrics() {}

    public static void bindTo(MeterRegistry registry) {
        Gauge.builder("odradek.build.info", () -> 1)
                .description("The version and commit of this node")
                .tags("version", BuildInfo.CURRENT.version(), "commit", BuildInfo.CURRENT.commit())
                .register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }
}
