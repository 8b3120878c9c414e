package io.odradek.schemas.format.protobuf;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.odradek.schemas.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The rules of the Protobuf language that protoc checks and protobuf-java does not. */
final class ProtoRules {
    static final int FIELD_NUMBER_MAX = (1 << 29) - 1;

    private ProtoRules() {}

    /** @param strict whether to check all rules, or only those without which the file cannot be printed or used */
    static void check(FileDescriptor file, boolean strict) throws InvalidSchemaException {
        List<FieldDescriptor> fields = new ArrayList<>(file.getExtensions());
        List<EnumDescriptor> enums = new ArrayList<>(file.getEnumTypes());
        for (Descriptor message : LinkedFile.messages(file)) {
            fields.addAll(message.getFields());
            fields.addAll(message.getExtensions());
            enums.addAll(message.getEnumTypes());
            if (strict) {
                checkMessage(message);
            }
        }
        for (FieldDescriptor field : fields) {
            checkShape(field);
            if (strict) {
                checkField(field);
            }
        }
        if (strict) {
            for (EnumDescriptor type : enums) {
                checkEnum(type);
            }
            checkValueNames(
                    file.getEnumTypes(), List.of(file.getMessageTypes(), file.getServices(), file.getExtensions()));
        }
    }

    static boolean isProto3(FileDescriptor file) {
        return file.toProto().getSyntax().equals("proto3");
    }

    private static void checkShape(FieldDescriptor field) throws InvalidSchemaException {
        require(field.getNumber() <= FIELD_NUMBER_MAX, field, "the highest field number is " + FIELD_NUMBER_MAX);
        require(
                field.getContainingOneof() == null || !(field.isRepeated() || field.isRequired()),
                field,
                "a member of a oneof cannot be repeated, required or a map");
        if (field.getType() == FieldDescriptor.Type.GROUP) {
            Descriptor group = field.getMessageType();
            require(
                    !field.isExtension()
                            && field.getContainingType().equals(group.getContainingType())
                            && field.getName().equals(group.getName().toLowerCase(Locale.ROOT)),
                    field,
                    "a group must be declared in its message, with the name of its field");
        }
    }

    private static void checkField(FieldDescriptor field) throws InvalidSchemaException {
        FieldDescriptorProto proto = field.toProto();
        require(
                field.getNumber() < 19_000 || field.getNumber() > 19_999,
                field,
                "Protobuf reserves the field numbers 19000 to 19999");
        if (isProto3(field.getFile())) {
            require(!field.isRequired(), field, "proto3 has no required fields");
            require(!proto.hasDefaultValue(), field, "proto3 has no default values");
            require(field.getType() != FieldDescriptor.Type.GROUP, field, "proto3 has no groups");
        }
        if (proto.hasDefaultValue() && field.getType() == FieldDescriptor.Type.BOOL) {
            require(
                    Set.of("true", "false").contains(proto.getDefaultValue()),
                    field,
                    "the default must be true or false");
        }
    }

    private static void checkMessage(Descriptor message) throws InvalidSchemaException {
        NumberRanges reserved = NumberRanges.reserved(message.toProto());
        NumberRanges extensions = NumberRanges.extensions(message.toProto());
        require(
                reserved.allAscendFrom(1) && extensions.allAscendFrom(1),
                message,
                "a range of field numbers must ascend and start at 1 or above");
        boolean proto3 = isProto3(message.getFile());
        require(!proto3 || extensions.ranges().isEmpty(), message, "proto3 has no extension ranges");
        Set<String> reservedNames = new HashSet<>(message.toProto().getReservedNameList());
        Set<String> jsonNames = new HashSet<>();
        for (FieldDescriptor field : message.getFields()) {
            require(!reserved.contains(field.getNumber()), field, "its number is reserved");
            require(!extensions.contains(field.getNumber()), field, "its number is in an extension range");
            require(!reservedNames.contains(field.getName()), field, "its name is reserved");
            require(jsonNames.add(field.getJsonName()) || !proto3, field, "another field has the same JSON name");
        }
        for (OneofDescriptor oneof : message.getOneofs()) {
            require(oneof.getFieldCount() > 0, oneof, "a oneof needs at least one field");
        }
        checkValueNames(
                message.getEnumTypes(),
                List.of(message.getNestedTypes(), message.getFields(), message.getOneofs(), message.getExtensions()));
    }

    /** As in C++, an enum's values belong to the scope that declares the enum. */
    private static void checkValueNames(List<EnumDescriptor> enums, List<List<? extends GenericDescriptor>> siblings)
            throws InvalidSchemaException {
        Set<String> names = new HashSet<>();
        enums.forEach(type -> names.add(type.getName()));
        siblings.forEach(declarations -> declarations.forEach(declaration -> names.add(declaration.getName())));
        for (EnumDescriptor type : enums) {
            for (EnumValueDescriptor value : type.getValues()) {
                require(
                        names.add(value.getName()),
                        value,
                        "the name of an enum value must be unique in the enclosing message or file, not just in its enum");
            }
        }
    }

    private static void checkEnum(EnumDescriptor type) throws InvalidSchemaException {
        require(
                !isProto3(type.getFile()) || type.getValues().getFirst().getNumber() == 0,
                type,
                "the first value of a proto3 enum must be 0");
        NumberRanges reserved = NumberRanges.reserved(type.toProto());
        require(reserved.allAscendFrom(Integer.MIN_VALUE), type, "a range of reserved numbers must ascend");
        Set<String> reservedNames = new HashSet<>(type.toProto().getReservedNameList());
        Set<Integer> numbers = new HashSet<>();
        for (EnumValueDescriptor value : type.getValues()) {
            require(!reserved.contains(value.getNumber()), value, "its number is reserved");
            require(!reservedNames.contains(value.getName()), value, "its name is reserved");
            require(
                    numbers.add(value.getNumber())
                            || type.toProto().getOptions().getAllowAlias(),
                    value,
                    "another value has the same number, and the enum does not set allow_alias");
        }
    }

    private static void require(boolean holds, GenericDescriptor declaration, String rule)
            throws InvalidSchemaException {
        if (!holds) {
            throw new InvalidSchemaException(declaration.getFullName() + ": " + rule);
        }
    }
}
