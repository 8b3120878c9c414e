package io.odradek.schemas.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.DescriptorProtos.UninterpretedOption.NamePart;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.protobuf.ProtoLinker.LinkBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts options between text, which names them, and descriptors, which number them. An option that no loaded file
 * defines stays uninterpreted, and is printed as it was written. It changes only during a parse.
 */
final class OptionCodec {
    private static final TextFormat.Parser PARSER = TextFormat.Parser.newBuilder()
            .setSingularOverwritePolicy(TextFormat.Parser.SingularOverwritePolicy.FORBID_SINGULAR_OVERWRITES)
            .build();

    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private final Set<Descriptor> valueTypes = new HashSet<>();
    /** The most fields in one of the {@link #valueTypes}. protobuf-java visits them all for each value. */
    private int fieldsMax = 1;

    void addExtensions(FileDescriptor file) {
        List<FieldDescriptor> declared = new ArrayList<>(file.getExtensions());
        LinkedFile.messages(file).forEach(message -> declared.addAll(message.getExtensions()));
        for (FieldDescriptor extension : declared) {
            if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                extensions.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
            } else {
                extensions.add(extension);
            }
            Descriptor extended = extension.getContainingType();
            if (extended.getFile().equals(DescriptorProtos.getDescriptor()) || valueTypes.contains(extended)) {
                addValueTypes(extension);
            }
        }
    }

    private void addValueTypes(FieldDescriptor extension) {
        Deque<FieldDescriptor> pending = new ArrayDeque<>(List.of(extension));
        while (!pending.isEmpty()) {
            FieldDescriptor field = pending.remove();
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && valueTypes.add(field.getMessageType())) {
                fieldsMax =
                        Math.max(fieldsMax, field.getMessageType().getFields().size());
                pending.addAll(field.getMessageType().getFields());
            }
        }
    }

    /** Encodes the declaration's uninterpreted options. One with an invalid value stays as it is. */
    void interpret(Message.Builder declaration, Scope scope, LinkBudget budget) throws InvalidSchemaException {
        FieldDescriptor optionsField = DescriptorTree.optionsField(declaration);
        if (!declaration.hasField(optionsField)) {
            return;
        }
        Message original = (Message) declaration.getField(optionsField);
        budget.spend((long) original.getSerializedSize() / 2 * fieldsMax);
        FieldDescriptor uninterpreted = DescriptorTree.uninterpretedField(original);
        Message.Builder options = original.toBuilder().clearField(uninterpreted);
        List<ByteString> encoded = new ArrayList<>();
        for (UninterpretedOption option : uninterpreted(original)) {
            @Nullable ByteString bytes;
            try {
                bytes = encode(option, original.getDescriptorForType(), scope);
            } catch (TextFormat.ParseException | IllegalArgumentException e) {
                bytes = null;
            }
            if (bytes == null) {
                options.addRepeatedField(uninterpreted, option);
            } else {
                encoded.add(bytes);
            }
        }
        try {
            Message result = options.mergeFrom(ByteString.copyFrom(encoded)).buildPartial();
            // A submitted descriptor can have any bytes under an extension's number, and printing must not fail.
            decode(result);
            declaration.setField(optionsField, result);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw invalid(declaration, e);
        }
    }

    private static InvalidSchemaException invalid(Message.Builder declaration, Exception cause) {
        String owner = declaration instanceof DescriptorProtos.FileDescriptorProto.Builder
                ? "the file"
                : DescriptorTree.name(declaration);
        return new InvalidSchemaException("An option of " + owner + " is invalid: " + cause.getMessage());
    }

    /** The option as a field of its options message; null if it is not defined. */
    private @Nullable ByteString encode(UninterpretedOption option, Descriptor optionsType, Scope scope)
            throws TextFormat.ParseException {
        List<String> path = new ArrayList<>();
        for (NamePart part : option.getNameList()) {
            if (part.getIsExtension()) {
                Scope extension = scope.resolve(part.getNamePart(), Scope::isExtension);
                if (extension == null) {
                    return null;
                }
                path.add("[" + extension.fullName() + "]");
            } else if (path.isEmpty() && !isStandard(optionsType.findFieldByName(part.getNamePart()))) {
                return null;
            } else {
                path.add(part.getNamePart());
            }
        }
        String text = String.join(" { ", path) + ": " + option.getAggregateValue() + " }".repeat(path.size() - 1);
        DynamicMessage.Builder value = DynamicMessage.newBuilder(optionsType);
        PARSER.merge(text, extensions, value);
        return value.buildPartial().toByteString();
    }

    /** Of the other fields of an options message, one belongs to editions and one to protoc itself. */
    private static boolean isStandard(@Nullable FieldDescriptor option) {
        return option != null
                && !option.getName().equals("features")
                && !option.getName().equals("uninterpreted_option");
    }

    /** Each option as {@code name = value}: standard options first, and both kinds sorted by name. */
    List<String> print(Message options, Scope scope) {
        if (options.getSerializedSize() == 0) {
            return List.of();
        }
        record Printed(String name, String value) {}
        List<Printed> printed = new ArrayList<>();
        for (Map.Entry<FieldDescriptor, Object> option :
                decodeChecked(options).getAllFields().entrySet()) {
            FieldDescriptor field = option.getKey();
            if (field.isExtension() || isStandard(field)) {
                String name = field.isExtension()
                        ? "(" + scope.unlessShadowed(field.getFullName(), field.getFullName()) + ")"
                        : field.getName();
                values(field, option.getValue()).forEach(value -> printed.add(new Printed(name, value)));
            }
        }
        uninterpreted(options)
                .forEach(option -> printed.add(new Printed(OptionSyntax.name(option), option.getAggregateValue())));
        return printed.stream()
                .sorted(Comparator.comparing((Printed option) -> option.name().startsWith("("))
                        .thenComparing(Printed::name))
                .map(option -> option.name() + " = " + option.value())
                .toList();
    }

    private static List<String> values(FieldDescriptor field, Object value) {
        List<String> values = new ArrayList<>();
        for (Object item : field.isRepeated() ? (List<?>) value : List.of(value)) {
            values.add(item instanceof Message message ? aggregate(message) : ProtoLiterals.print(field, item));
        }
        if (MapFields.isMap(field)) {
            values.sort(Comparator.naturalOrder());
        }
        return values;
    }

    private static String aggregate(Message message) {
        List<String> fields = new ArrayList<>();
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            String name = field.getType() == FieldDescriptor.Type.GROUP
                    ? field.getMessageType().getName()
                    : field.getName();
            String values = String.join(", ", values(field, entry.getValue()));
            fields.add((field.isExtension() ? "[" + field.getFullName() + "]" : name) + ": "
                    + (field.isRepeated() ? "[" + values + "]" : values));
        }
        return fields.isEmpty() ? "{}" : "{ " + String.join(", ", fields) + " }";
    }

    private Message decode(Message options) throws InvalidProtocolBufferException {
        return DynamicMessage.newBuilder(options.getDescriptorForType())
                .mergeFrom(options.toByteString(), extensions)
                .buildPartial();
    }

    private Message decodeChecked(Message options) {
        try {
            return decode(options);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("The options were decoded when the schema was parsed", e);
        }
    }

    private static List<UninterpretedOption> uninterpreted(Message options) {
        Stream<?> values = ((List<?>) options.getField(DescriptorTree.uninterpretedField(options))).stream();
        return values.map(UninterpretedOption.class::cast).toList();
    }
}
