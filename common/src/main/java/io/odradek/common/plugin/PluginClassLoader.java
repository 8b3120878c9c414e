package io.odradek.common.plugin;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;

/** @deprecated use {@link PluginClassPath} */
@Deprecated
public final class PluginClassLoader extends URLClassLoader {
    private PluginClassLoader() {
        super(new URL[0]);
    }

    /** Creates an adapter in the class loader that all plug-ins of this process share. */
    public static <T> T newAdapter(String name, Class<T> type, Object... arguments) throws IOException {
        return PluginClassPath.newAdapter(name, type, arguments);
    }
}
