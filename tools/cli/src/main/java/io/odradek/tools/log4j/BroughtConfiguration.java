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
 * Loads a user-supplied log configuration: Log4j 2 in any format, or log4j 1. If the file is unusable, it prints one
 * line to the console and falls back to the built-in configuration, so that the process always has a log.
 * {@code odradek-env.sh} registers this class with Log4j.
 */
public final class BroughtConfiguration extends ConfigurationFactory {

    /** The system properties that name the file, newest first. */
    private static final List<String> KEYS =
            List.of("log4j2.configurationFile", "log4j.configurationFile", "log4j.configuration");

    /** The system property that names the fallback configuration. */
    private static final String BUILT_IN = "odradek.log4j.built.in";

    /** Log4j instantiates this for its list of formats. The constructor then makes it the only factory. */
    public BroughtConfiguration() {
        setConfigurationFactory(this);
    }

    /** Claims no file extension: {@link #getConfiguration(LoggerContext, String, URI)} decides. */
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
            VerifiedConfiguration verified =
                    VerifiedConfiguration.of(() -> ConfigurationFile.read(context, file.get()));
            verified.error()
                    .ifPresent(error -> warn("The log configuration %s has an error: %s".formatted(file.get(), error)));
            return verified.configuration();
        } catch (IOException e) {
            warn("The log configuration %s cannot be used, falling back to the built-in one: %s"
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

    /** For a location that is not one local file: a list of files, or a URL. */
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
