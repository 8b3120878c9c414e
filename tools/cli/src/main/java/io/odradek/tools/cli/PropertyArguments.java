package io.odradek.tools.cli;

import io.odradek.common.text.PropertiesFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Reads configs from a properties file and from {@code key=value} arguments. */
public final class PropertyArguments {

    private PropertyArguments() {}

    /** The file's properties; none when {@code file} is null. */
    public static Properties load(@Nullable Path file) {
        if (file == null) {
            return new Properties();
        }
        try {
            return PropertiesFile.parse(ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (NoSuchFileException e) {
            throw new CommandException("The file %s does not exist".formatted(file), e);
        } catch (AccessDeniedException e) {
            throw new CommandException(
                    "The file %s is not readable by user %s".formatted(file, System.getProperty("user.name")), e);
        } catch (IOException e) {
            throw new CommandException("The properties file %s cannot be read: %s".formatted(file, e.getMessage()), e);
        }
    }

    /**
     * Reads {@code key=value} arguments. A key alone has the empty value; what follows the first
     * equals sign belongs to the value.
     */
    public static Properties parse(List<String> arguments) {
        Properties properties = new Properties();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            String key = equals < 0 ? argument : argument.substring(0, equals);
            if (key.isBlank()) {
                throw new CommandException("'%s' is not of the form key=value".formatted(argument));
            }
            properties.setProperty(key, equals < 0 ? "" : argument.substring(equals + 1));
        }
        return properties;
    }
}
