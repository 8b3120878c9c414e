package io.odradek.schemas.format.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.ResolvedReference;
import io.odradek.schemas.format.SchemaLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the imports, names and options of a schema and its references, and builds descriptors. Confined to one parse. */
final class ProtoLinker {
    /** The name that Confluent's registry gives a schema's own file. */
    private static final String ROOT_FILE = "default";

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Kafka Connect's converter takes a package from a topic's name, such as {@code my-db.2024_orders}. */
    private static final Pattern PACKAGE_PART = Pattern.compile("[\\w-]+");

    private final SchemaLimits limits;
    private final Map<String, FileDescriptor> imported = new LinkedHashMap<>();
    private final Scope root = Scope.root();
    private final LinkBudget budget = new LinkBudget();
    private final OptionCodec options = new OptionCodec();

    ProtoLinker(SchemaLimits limits) throws InvalidSchemaException {
        this.limits = limits;
        // Kafka Connect's converter uses these options without importing their file.
        FileDescriptor meta = BuiltInImports.confluentMeta();
        declare(meta.toProto().toBuilder());
        options.addExtensions(meta);
    }

    void addReference(ResolvedReference reference) throws InvalidSchemaException {
        if (BuiltInImports.overridesReference(reference.name())) {
            return;
        }
        try {
            ProtoSource source = ProtoSource.read(reference.text(), limits.schemaDepthMax());
            imported.put(reference.name(), link(reference.name(), source, false));
        } catch (InvalidSchemaException e) {
            throw new InvalidSchemaException("In the reference " + reference.name() + ": " + e.getMessage());
        }
    }

    LinkedFile linkRoot(ProtoSource source, boolean strict) throws InvalidSchemaException {
        FileDescriptor file = link(ROOT_FILE, source, strict);
        return new LinkedFile(file, List.copyOf(imported.values()), root, options);
    }

    private FileDescriptor link(String name, ProtoSource source, boolean strict) throws InvalidSchemaException {
        budget.grant(source.chars());
        FileDescriptorProto.Builder file = source.file().toBuilder().setName(name);
        List<FileDescriptor> imports = new ArrayList<>();
        for (String path : file.getDependencyList()) {
            imports.add(load(path));
        }
        Set<String> visible = visibleFiles(name, imports);
        boolean hasExtensions = declare(file);
        walk(file, (declaration, scope) -> {
            for (String path : forgottenImports(declaration, scope, visible)) {
                if (visible.add(path)) {
                    imports.add(load(path));
                    file.addDependency(path);
                }
            }
            ProtoRepairs.renameFields(declaration);
            resolveTypes(declaration, scope, visible);
        });
        if (hasExtensions) {
            // A file can use the options that it defines, so their descriptors are needed first.
            options.addExtensions(build(file, imports));
        }
        walk(file, (declaration, scope) -> {
            options.interpret(declaration, scope, budget);
            ProtoRepairs.dropPacked(declaration);
        });
        FileDescriptor built = build(file, imports);
        ProtoRules.check(built, strict);
        if (hasExtensions) {
            // Only now do the extensions have their own options, such as packed.
            options.addExtensions(built);
        }
        return built;
    }

    private FileDescriptor load(String path) throws InvalidSchemaException {
        FileDescriptor file = imported.get(path);
        if (file != null) {
            return file;
        }
        file = BuiltInImports.find(path);
        if (file == null) {
            budget.spend(path.length());
            file = MissingImports.emptyFile(path);
        }
        for (FileDescriptor dependency : file.getDependencies()) {
            load(dependency.getName());
        }
        declare(file.toProto().toBuilder());
        imported.put(path, file);
        return file;
    }

    /** The built-in files whose types a field uses without an import. */
    private static List<String> forgottenImports(Message.Builder declaration, Scope scope, Set<String> visible) {
        if (!(declaration instanceof FieldDescriptorProto.Builder field)) {
            return List.of();
        }
        return Stream.of(field.getTypeName(), field.getExtendee())
                .filter(type -> !type.isEmpty() && type.length() <= Scope.NAME_CHARS_MAX)
                .filter(type -> scope.resolve(type, found -> found.typeIn(visible) != null) == null)
                .flatMap(type -> BuiltInImports.defining(type).stream())
                .toList();
    }

    private Set<String> visibleFiles(String name, List<FileDescriptor> imports) throws InvalidSchemaException {
        Set<String> visible = new HashSet<>();
        Deque<FileDescriptor> pending = new ArrayDeque<>(imports);
        while (!pending.isEmpty()) {
            budget.spend(1);
            FileDescriptor file = pending.remove();
            if (visible.add(file.getName())) {
                pending.addAll(file.getPublicDependencies());
            }
        }
        visible.add(name);
        return visible;
    }

    /** Adds the file's names to the tree, and returns whether it has extensions. */
    private boolean declare(FileDescriptorProto.Builder file) throws InvalidSchemaException {
        List<Scope> extensions = new ArrayList<>();
        DescriptorTree.<Scope, InvalidSchemaException>walk(file, root, (declaration, outer) -> {
            if (declaration instanceof FileDescriptorProto.Builder) {
                return declarePackage(file.getPackage());
            }
            String name = DescriptorTree.name(declaration);
            checkName(name, IDENTIFIER, outer);
            switch (declaration) {
                case DescriptorProto.Builder _ -> outer.declare(name).define(Scope.Kind.MESSAGE, file.getName());
                case EnumDescriptorProto.Builder _ -> outer.declare(name).define(Scope.Kind.ENUM, file.getName());
                case ServiceDescriptorProto.Builder _ -> outer.declare(name);
                case FieldDescriptorProto.Builder field
                when field.hasExtendee() -> {
                    Scope extension = outer.declare(name);
                    extension.define(Scope.Kind.EXTENSION, file.getName());
                    extensions.add(extension);
                }
                default -> {}
            }
            return inner(declaration, outer);
        });
        return !extensions.isEmpty();
    }

    private Scope declarePackage(String name) throws InvalidSchemaException {
        Scope scope = root;
        if (!name.isEmpty()) {
            for (String part : name.split("\\.", -1)) {
                checkName(part, PACKAGE_PART, scope);
                scope = scope.declare(part);
            }
        }
        return scope;
    }

    private void checkName(String name, Pattern form, Scope outer) throws InvalidSchemaException {
        int chars = outer.fullName().length() + name.length();
        if (chars >= Scope.NAME_CHARS_MAX) {
            throw Scope.nameTooLong(outer.qualify(name));
        }
        if (!form.matcher(name).matches()) {
            throw new InvalidSchemaException("\"" + outer.qualify(name) + "\" is not a valid name");
        }
        budget.spend(chars);
    }

    private interface Edit {
        void apply(Message.Builder declaration, Scope scope) throws InvalidSchemaException;
    }

    private void walk(FileDescriptorProto.Builder file, Edit edit) throws InvalidSchemaException {
        DescriptorTree.<Scope, InvalidSchemaException>walk(file, root, (declaration, outer) -> {
            Scope scope = inner(declaration, outer);
            edit.apply(declaration, scope);
            return scope;
        });
    }

    private static Scope inner(Message.Builder declaration, Scope outer) {
        return switch (declaration) {
            case FileDescriptorProto.Builder file -> outer.child(file.getPackage());
            case DescriptorProto.Builder message -> outer.child(message.getName());
            case EnumDescriptorProto.Builder type -> outer.child(type.getName());
            case ServiceDescriptorProto.Builder service -> outer.child(service.getName());
            default -> outer;
        };
    }

    private void resolveTypes(Message.Builder declaration, Scope scope, Set<String> visible)
            throws InvalidSchemaException {
        if (declaration instanceof MethodDescriptorProto.Builder method) {
            method.setInputType(
                    "." + type(method.getInputType(), method, scope, visible).fullName());
            method.setOutputType(
                    "." + type(method.getOutputType(), method, scope, visible).fullName());
        } else if (declaration instanceof FieldDescriptorProto.Builder field) {
            if (field.hasExtendee()) {
                field.setExtendee(
                        "." + type(field.getExtendee(), field, scope, visible).fullName());
            }
            if (!field.getTypeName().isEmpty()) {
                Scope type = type(field.getTypeName(), field, scope, visible);
                field.setTypeName("." + type.fullName());
                if (field.getType() != FieldDescriptorProto.Type.TYPE_GROUP) {
                    field.setType(
                            type.typeIn(visible) == Scope.Kind.ENUM
                                    ? FieldDescriptorProto.Type.TYPE_ENUM
                                    : FieldDescriptorProto.Type.TYPE_MESSAGE);
                }
            } else if (!field.hasType()) {
                throw new InvalidSchemaException("The field " + scope.qualify(field.getName()) + " has no type");
            }
            if (!field.hasJsonName()) {
                field.setJsonName(ProtoNames.jsonName(field.getName()));
            }
            // protobuf-java parses a long integer in quadratic time.
            if (field.getDefaultValue().length() > limits.numberCharsMax()
                    && field.getType() != FieldDescriptorProto.Type.TYPE_STRING
                    && field.getType() != FieldDescriptorProto.Type.TYPE_BYTES) {
                throw new InvalidSchemaException("The default of " + scope.qualify(field.getName())
                        + " is longer than the limit of " + limits.numberCharsMax() + " characters");
            }
        }
    }

    private Scope type(String name, Message.Builder user, Scope scope, Set<String> visible)
            throws InvalidSchemaException {
        Scope type = name.length() > Scope.NAME_CHARS_MAX + 1
                ? null
                : scope.resolve(name, candidate -> candidate.typeIn(visible) != null);
        if (type == null) {
            throw new InvalidSchemaException("The type " + name + " of " + scope.qualify(DescriptorTree.name(user))
                    + " is not defined in the schema or its imports"
                    + imported.values().stream()
                            .filter(MissingImports::isMissing)
                            .findFirst()
                            .map(file -> "; the import \"" + file.getName() + "\" is neither a reference nor built in")
                            .orElse(""));
        }
        long lookupSteps = (long) name.length() * scope.fullName().length() / 64;
        budget.spend(lookupSteps + type.fullName().length() + visible.size());
        return type;
    }

    private static FileDescriptor build(FileDescriptorProto.Builder file, List<FileDescriptor> imports)
            throws InvalidSchemaException {
        try {
            return FileDescriptor.buildFrom(file.build(), imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new InvalidSchemaException(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // protobuf-java expects protoc's output, and does not check everything that protoc guarantees.
            throw new InvalidSchemaException("The descriptor is inconsistent: " + e.getMessage());
        }
    }

    /**
     * Keeps the work of building descriptors proportional to the text. Without it, the cost is a product: long scope names
     * times declarations, imports times type names, or the fields of an option's type times its uses. Confined to one parse.
     */
    static final class LinkBudget {
        private static final int STEPS_PER_CHAR = 32;

        private long steps = 1 << 20;

        void grant(int textChars) {
            steps += (long) textChars * STEPS_PER_CHAR;
        }

        void spend(long cost) throws InvalidSchemaException {
            steps -= cost;
            if (steps < 0) {
                throw new InvalidSchemaException(
                        "Resolving the schema's names, imports and options exceeds the limit of " + STEPS_PER_CHAR
                                + " steps per character of its text");
            }
        }
    }
}
