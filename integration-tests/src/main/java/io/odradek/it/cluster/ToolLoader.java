package io.odradek.it.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * Loads command-line tools from their class path, and redirects their uses of the standard streams, system
 * properties, shutdown hooks and {@code System.exit} to {@link ToolProcess}.
 *
 * <p>If the class path has the same kafka-clients as the harness, the tools use the harness's copy and its SLF4J, and the
 * client's warnings go to the test's log. A second copy must not use SASL, because its providers are JVM-wide.
 */
final class ToolLoader extends URLClassLoader {
    private static final ClassDesc TOOL_PROCESS = ClassDesc.of(ToolProcess.class.getName());
    private static final Map<String, Method> REPLACEMENTS = Arrays.stream(ToolProcess.class.getMethods())
            .filter(method -> method.isAnnotationPresent(ToolProcess.Replaces.class))
            .collect(Collectors.toMap(
                    method -> method.getAnnotation(ToolProcess.Replaces.class).value(), method -> method));
    private static final Map<String, ToolLoader> loaders = new ConcurrentHashMap<>();

    static {
        registerAsParallelCapable();
    }

    private final ClassFile classFiles = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
            ClassHierarchyResolver.defaultResolver().orElse(ClassHierarchyResolver.ofResourceParsing(this))));

    private final boolean sharesClient;

    private ToolLoader(String classPath) {
        super(new URL[0], getPlatformClassLoader());
        for (String entry : classPath.split(":", -1)) {
            try {
                for (Path jar : expand(entry)) {
                    addURL(jar.toUri().toURL());
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + entry, e);
            }
        }
        String client =
                Admin.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        sharesClient = classPath.contains(client.substring(client.lastIndexOf('/')));
    }

    /** The loader lives as long as the JVM, so that only the first call of a tool loads and compiles it. */
    static ToolLoader of(String classPath) {
        return loaders.computeIfAbsent(classPath, ToolLoader::new);
    }

    private static List<Path> expand(String entry) throws IOException {
        if (!entry.endsWith("/*")) {
            return List.of(Path.of(entry));
        }
        try (var files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
            return files.sorted().toList();
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        ClassLoader harness = ToolLoader.class.getClassLoader();
        if (isShared(name) && harness.getResource(file) != null) {
            return harness.loadClass(name);
        }
        URL url = findResource(file);
        if (url == null) {
            throw new ClassNotFoundException(name);
        }
        try {
            URLConnection connection = url.openConnection();
            ClassModel model;
            try (InputStream in = connection.getInputStream()) {
                model = classFiles.parse(in.readAllBytes());
            }
            if (StreamSupport.stream(model.constantPool().spliterator(), false)
                    .noneMatch(entry -> entry instanceof MemberRefEntry member && replacement(member) != null)) {
                return super.findClass(name);
            }
            byte[] bytes =
                    classFiles.transformClass(model, ClassTransform.transformingMethodBodies(ToolLoader::redirect));
            URL source = connection instanceof JarURLConnection jar ? jar.getJarFileURL() : url;
            return defineClass(name, bytes, 0, bytes.length, new CodeSource(source, new CodeSigner[0]));
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private boolean isShared(String name) {
        return name.equals(ToolProcess.class.getName())
                || (sharesClient && (name.startsWith("org.apache.kafka.") || name.startsWith("org.slf4j.")));
    }

    private static void redirect(CodeBuilder code, CodeElement element) {
        Method method = switch (element) {
            case FieldInstruction field -> replacement(field.field());
            case InvokeInstruction call -> replacement(call.method());
            default -> null;
        };
        if (method == null) {
            code.with(element);
        } else {
            var type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
            code.invokestatic(
                    TOOL_PROCESS, method.getName(), type.describeConstable().orElseThrow());
        }
    }

    private static @Nullable Method replacement(MemberRefEntry member) {
        String descriptor = member.type().stringValue();
        String parameters = descriptor.substring(0, descriptor.indexOf(')') + 1);
        return REPLACEMENTS.get(
                member.owner().asInternalName() + "." + member.name().stringValue() + parameters);
    }
}
