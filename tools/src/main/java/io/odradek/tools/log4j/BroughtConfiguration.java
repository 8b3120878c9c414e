package io.odradek.tools.log4j;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;
import org.apache.logging.log4j.core.config.ConfigurationSource;
import org.jspecify.annotations.Nullable;

/**
 * The log as somebody's own file says: of Log4j 2 in any of its formats, or of log4j 1. A file that
 * cannot be used is told on the console in one sentence, and the built-in configuration serves, so
 * that nobody is without a log. {@code odradek-env.sh} names this class to Log4j.
 */
public final class BroughtConfiguration extends ConfigurationFactory {

    /** Where the file is named, today's way first. */
    private static final List<String> KEYS =
            List.of("log4j2.configurationFile", "log4j.configurationFile", "log4j.configuration");

    /** Names the configuration that serves otherwise. */
    private static final String BUILT_IN = "odradek.log4j.built.in";

    /** Log4j makes one of these for its list of formats. It asks nobody else from then on. */
    public BroughtConfiguration() {
        setConfigurationFactory(this);
    }

    /** None by its ending: {@link #getConfiguration(LoggerContext, String, URI)} decides. */
    @Override
    protected String[] getSupportedTypes() {
        return new String[0];
    }

    @Override
    public Configuration getConfiguration(LoggerContext context, ConfigurationSource source) {
        return getConfiguration(context, "", source.getURI());
    }

    @Override
    public Configuration getConfiguration(LoggerContext context, String name, @Nullable URI location) {
        String given = location == null ? given() : location.toString();
        Optional<Path> file = ConfigurationFile.path(given);
        if (file.isEmpty()) {
            return delegateToLog4j(context, name, location);
        }
        try {
            VerifiedConfiguration verified = VerifiedConfiguration.of(() -> ConfigurationFile.read(context, file.get()));
            verified.error().ifPresent(error -> warn("The log configuration %s has a flaw: %s".formatted(file.get(), error)));
            return verified.configuration();
        } catch (IOException e) {
            warn("The log configuration %s cannot be used, and the built-in one serves: %s"
                    .formatted(file.get(), e.getMessage()));
            return builtIn(context);
        }
    }

    private String given() {
        for (String key : KEYS) {
            String value = System.getProperty(key);
            if (value != null) {
                return substitutor.replace(value);
            }
        }
        return "";
    }

    /** For what is not one file: several, or one on a web server. */
    private static Configuration delegateToLog4j(LoggerContext context, String name, @Nullable URI location) {
        resetConfigurationFactory();
        Configuration configuration = getInstance().getConfiguration(context, name, location);
        return configuration == null ? builtIn(context) : configuration;
    }

    private static Configuration builtIn(LoggerContext context) {
        String file = System.getProperty(BUILT_IN, "");
        if (!file.isEmpty()) {
            try {
                return VerifiedConfiguration.of(() -> ConfigurationFile.read(context, Path.of(file)))
                        .configuration();
            } catch (IOException e) {
                warn("The log configuration %s cannot be used either: %s".formatted(file, e.getMessage()));
            }
        }
        return DefaultCommandLogging.configuration();
    }

    private static void warn(String message) {
        System.err.println(message);
    }
}
