package io.odradek.testkit.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * Loads the node and its libraries from the jars that are nested in the kit's jar, and otherwise sees only the JDK. The
 * jars are nested whole, so each keeps its service files and licence, and class path scanners find no class in them.
 * One instance serves all clusters of a JVM: further clusters then start without loading or compiling anything.
 */
final class NodeClassLoader extends ClassLoader {
    private static @Nullable NodeClassLoader shared;

    static {
        registerAsParallelCapable();
    }

    private final NestedJars jars;

    private NodeClassLoader() throws IOException {
        super("odradek-node", getPlatformClassLoader());
        jars = new NestedJars("", "odradek-testkit-node.jar");
        // Test runners pass -ea, which is meant for the application.
        clearAssertionStatus();
    }

    static synchronized NodeClassLoader shared() {
        if (shared == null) {
            try {
                shared = new NodeClassLoader();
            } catch (IOException e) {
                throw new IllegalStateException("Failed to read the jar of odradek-testkit: " + e, e);
            }
        }
        return shared;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String entry = name.replace('.', '/').concat(".class");
        NestedJar jar = jars.withEntry(entry);
        if (jar == null) {
            return name.equals(NodeSystem.class.getName()) ? NodeSystem.class : jdkClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                byte[] code = NodeSystem.redirect(name, jar.read(entry));
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    /** The platform loader also finds the classes of an application that is on the module path. */
    private static Class<?> jdkClass(String name) throws ClassNotFoundException {
        Class<?> found = getPlatformClassLoader().loadClass(name);
        if (found.getClassLoader() != null && !found.getClassLoader().equals(getPlatformClassLoader())) {
            throw new ClassNotFoundException(name);
        }
        return found;
    }

    @Override
    protected @Nullable URL findResource(String name) {
        if (name.equals(SchemaJarsHandler.RESOURCE)) {
            return url("/", new SchemaJarsHandler());
        }
        NestedJar jar = jars.withEntry(name);
        return jar == null ? null : url(jar, name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        var urls = new ArrayList<URL>();
        for (NestedJar jar : jars.all()) {
            if (jar.names().contains(name)) {
                urls.add(url(jar, name));
            }
        }
        return Collections.enumeration(urls);
    }

    private URL url(NestedJar jar, String name) {
        var handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL address) {
                return new URLConnection(address) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() throws IOException {
                        return new ByteArrayInputStream(jar.read(name));
                    }
                };
            }
        };
        return url("/" + jars.all().indexOf(jar) + "/" + name, handler);
    }

    /** The URL carries its handler, so none is registered with the JVM. */
    private static URL url(String path, URLStreamHandler handler) {
        try {
            return URL.of(new URI("odradek-testkit", null, path, null), handler);
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
