package io.odradek.benchmarks.validation;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** An order with three items, in one format. */
record PayloadCase(String name, SchemaType type, String schema, String json) {
    /** The library's decoder for data whose schema is known only at run time. */
    interface Decoder {
        Object decode(byte[] payload) throws IOException;
    }

    private static final String AVRO = """
            {"type":"record","name":"Order","fields":[{"name":"id","type":"string"},{"name":"time","type":"long"},
            {"name":"paid","type":"boolean"},{"name":"note","type":"string"},{"name":"items","type":{"type":"array","items":
            {"type":"record","name":"Item","fields":[{"name":"sku","type":"string"},{"name":"count","type":"int"},
            {"name":"price","type":"double"}]}}}]}""";
    private static final String PROTOBUF = """
            syntax = "proto3";
            message Order { string id = 1; int64 time = 2; bool paid = 3; string note = 4; repeated Item items = 5; }
            message Item { string sku = 1; int32 count = 2; double price = 3; }""";
    private static final String JSON = """
            {"type":"object","required":["id","time","items"],"additionalProperties":false,"properties":{
            "id":{"type":"string"},"time":{"type":"integer"},"paid":{"type":"boolean"},"note":{"type":"string"},
            "items":{"type":"array","items":{"type":"object","required":["sku","count"],"properties":{
            "sku":{"type":"string","minLength":1},"count":{"type":"integer","minimum":1},"price":{"type":"number"}}}}}}""";
    private static final String JSON_UNION = """
            {"oneOf":[{"type":"object","required":["refund"],"properties":{"refund":{"type":"number"}}},%s]}""".formatted(JSON);

    static List<PayloadCase> all() {
        List<PayloadCase> all = new ArrayList<>();
        addSizes(all, SchemaType.AVRO, AVRO);
        addSizes(all, SchemaType.PROTOBUF, PROTOBUF);
        addSizes(all, SchemaType.JSON, JSON);
        all.add(new PayloadCase("order in a oneOf", SchemaType.JSON, JSON_UNION, order("Leave it at the door")));
        return all;
    }

    private static void addSizes(List<PayloadCase> all, SchemaType type, String schema) {
        all.add(new PayloadCase("order", type, schema, order("Leave it at the door")));
        all.add(new PayloadCase("with 1 KB of ASCII", type, schema, order("Leave it at the door".repeat(50))));
        all.add(new PayloadCase("with 1 KB of Japanese", type, schema, order("玄関の前に置いて下さい".repeat(30))));
    }

    private static String order(String note) {
        return """
                {"id":"8f14e45f-ceea-467f-a0e6-3b5d1c9a7e21","time":1790000000000,"paid":true,"note":"%s","items":[\
                {"sku":"WOOL-RED-01","count":2,"price":12.5},{"sku":"SPOOL-STAR","count":1,"price":3.99},\
                {"sku":"THREAD-100M","count":12,"price":0.75}]}""".formatted(note);
    }

    Decoder decoder(ParsedSchema parsed) throws IOException, Descriptors.DescriptorValidationException {
        return switch (type) {
            case AVRO -> {
                var reader = new GenericDatumReader<>(new Schema.Parser().parse(schema));
                BinaryDecoder reused = DecoderFactory.get().binaryDecoder(new byte[0], null);
                yield payload -> reader.read(null, DecoderFactory.get().binaryDecoder(payload, reused));
            }
            case PROTOBUF -> {
                var file = FileDescriptorProto.parseFrom(Base64.getDecoder()
                        .decode(parsed.formattedText("serialized").orElseThrow()));
                Descriptors.Descriptor order = Descriptors.FileDescriptor.buildFrom(
                                file, new Descriptors.FileDescriptor[0])
                        .getMessageTypes()
                        .getFirst();
                yield payload -> DynamicMessage.parseFrom(order, payload);
            }
            case JSON -> new ObjectMapper()::readTree;
        };
    }
}
