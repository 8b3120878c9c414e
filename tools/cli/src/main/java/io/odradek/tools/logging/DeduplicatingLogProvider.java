package io.odradek.tools.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.simple.SimpleServiceProvider;

/**
 * The commands' SLF4J provider: slf4j-simple with libraries' repeated messages suppressed. Loaded by the class name in
 * {@code slf4j.provider}.
 */
public final class DeduplicatingLogProvider extends SimpleServiceProvider {
    private static final String PROVIDER = "slf4j.provider";

    private final RepeatFilter filter = new RepeatFilter();

    /** Selects this provider unless another is configured. Call it before the first logger is created. */
    public static void install() {
        if (System.getProperty(PROVIDER) == null) {
            System.setProperty(PROVIDER, DeduplicatingLogProvider.class.getName());
            // Otherwise SLF4J announces the explicit provider.
            System.setProperty("slf4j.internal.verbosity", "WARN");
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        ILoggerFactory simple = super.getLoggerFactory();
        return name -> name.startsWith("io.odradek.")
                ? simple.getLogger(name)
                : new DeduplicatingLogger(simple.getLogger(name), filter);
    }
}
