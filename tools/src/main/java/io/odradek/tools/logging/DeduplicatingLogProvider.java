package io.odradek.tools.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.simple.SimpleServiceProvider;

/**
 * What SLF4J takes for a command in place of slf4j-simple, which still writes it all. Loaded by the
 * name in {@code slf4j.provider}.
 */
public final class DeduplicatingLogProvider extends SimpleServiceProvider {
    private static final String PROVIDER = "slf4j.provider";

    private final RepeatFilter filter = new RepeatFilter();

    /** From now on, unless somebody chose another: before the first logger is made. */
    public static void install() {
        if (System.getProperty(PROVIDER) == null) {
            System.setProperty(PROVIDER, DeduplicatingLogProvider.class.getName());
            // Or it says that it does so.
            System.setProperty("slf4j.internal.verbosity", "WARN");
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        ILoggerFactory simple = super.getLoggerFactory();
        return name -> new DeduplicatingLogger(simple.getLogger(name), filter);
    }
}
