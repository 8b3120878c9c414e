package io.odradek.wire.plugin;

/** A plug-in could not be loaded, or failed. The message names the configuration key and the cause. */
public final class PluginException extends RuntimeException {
    public PluginException(String message) {
        super(message);
    }

    public PluginException(String message, Throwable cause) {
        super(message, cause);
    }
}
