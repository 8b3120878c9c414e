package io.odradek.schemas.format.protobuf;

import static io.odradek.schemas.format.MessagePath.FIRST;
import static io.odradek.schemas.format.protobuf.Protos.PROTO2;
import static io.odradek.schemas.format.protobuf.Protos.PROTO3;
import static io.odradek.schemas.format.protobuf.Protos.parse;
import static io.odradek.schemas.format.protobuf.Protos.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.PayloadError;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufPayloadTest {
    private static final String ORDER = PROTO2 + """
            import "google/protobuf/any.proto"; import "google/protobuf/timestamp.proto"; import "google/protobuf/struct.proto";
            message Order {
              optional int32 id = 1;
              repeated Line lines = 2;
              map<string, Line> by_name = 3;
              repeated fixed32 codes = 4;
              optional State state = 5;
              optional Order next = 6;
              optional google.protobuf.Any extra = 7;
              optional google.protobuf.Timestamp at = 8;
              oneof payer { uint64 account = 9; bytes token = 10; }
              optional float weight = 11;
              optional google.protobuf.Value any_json = 12;
            }
            message Line { required string sku = 1; }
            enum State { NEW = 1; }
            """;

    private final ParsedSchema order;

    ProtobufPayloadTest() throws Exception {
        order = parse(ORDER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                           | ``
            0801 2204 01000000 2501000000 | ``
            f80101 fa0101ff fb010801fc01 | ``
            0a00                         | field id: the wire type is LEN, but the schema's int32 needs VARINT
            12020a00 0801 12030a01ff     | field lines[1].sku: the string is not valid UTF-8
            3202 1200                    | field next.lines[0].sku: the required field is missing
            1a05 0a0161 1200             | field by_name[0].value.sku: the required field is missing
            1a03 0a0161                  | field by_name[0].value.sku: the required field is missing
            1a04 12020a00                | ``
            6204 2a020a00                | ``
            1205 0a00                    | field lines[0]: the data is truncated
            1202 0a01 0801               | field lines[0].sku: the data is truncated
            2203 010000                  | field codes: the data is truncated
            12ffffffff0f                 | field lines[0]: the data is truncated
            128080808010                 | field lines[0]: a tag or length does not fit into 32 bits
            2802                         | field state: the value is not defined in enum State
            08ffffffffffffffffffff01     | field id: a varint is longer than 10 bytes
            0001                         | a tag has the field number 0
            7f                           | a tag has an undefined wire type
            7b 0c                        | an end-group tag has no matching start
            7b                           | the data is truncated
            """)
    void namesTheFailingField(String hex, String error) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length + 6)
                .position(3)
                .put(bytes)
                .flip()
                .position(3);
        assertEquals(error, verdict(order, direct.asReadOnlyBuffer()));
        assertEquals(error, verdict(order, direct));
        assertEquals(3, direct.position());
    }

    @Test
    void thePathChoosesTheMessage() {
        assertEquals(
                "sku",
                order.validate(MessagePath.of(1), ByteBuffer.allocate(0))
                        .orElseThrow()
                        .field());
        assertEquals(
                "the schema has no message at the path [2]",
                order.validate(MessagePath.of(2), ByteBuffer.allocate(0))
                        .orElseThrow()
                        .message());
    }

    @Test
    void thePayloadDecidesWhetherAPathCountsMapEntries() throws Exception {
        ParsedSchema schema = parse(
                PROTO3
                        + "message A { map<string, string> m = 1; message B { string text = 1; } message C { int32 number = 1; } }");
        ByteBuffer b = ByteBuffer.wrap(HexFormat.of().parseHex("0a0178"));
        ByteBuffer c = ByteBuffer.wrap(HexFormat.of().parseHex("0807"));
        assertEquals("{\"text\":\"x\"}", schema.toJson(MessagePath.of(0, 1), b));
        assertEquals("{\"number\":7}", schema.toJson(MessagePath.of(0, 1), c));
        assertTrue(schema.validate(MessagePath.of(0, 1), c).isEmpty());
        assertTrue(schema.validate(MessagePath.of(0, 0), c).isPresent());
        assertTrue(schema.validate(MessagePath.of(0, 2), b).isPresent());
        ByteBuffer neither = ByteBuffer.wrap(HexFormat.of().parseHex("0d00000000"));
        assertEquals(
                "text",
                schema.validate(MessagePath.of(0, 1), neither).orElseThrow().field());
    }

    @Test
    void moreThan64RequiredFieldsAreTracked() throws Exception {
        ParsedSchema wide =
                parse(PROTO2 + "message A {" + times(70, i -> "required bool f" + i + " = " + i + ";") + "}");
        String all = "{" + times(70, i -> (i > 1 ? "," : "") + "\"f" + i + "\":true") + "}";
        assertEquals("", verdict(wide, ByteBuffer.wrap(wide.fromJson(FIRST, all))));
        assertEquals(
                "f69",
                assertThrows(
                                InvalidPayloadException.class,
                                () -> wide.fromJson(FIRST, all.replace("\"f69\":true,", "")))
                        .error()
                        .field());
    }

    @Test
    void nestingIsLimitedAndFitsIntoASmallStack() throws Exception {
        String deepest = "{\"next\":".repeat(99) + "{}" + "}".repeat(99);
        FutureTask<byte[]> roundTrip = new FutureTask<>(() ->
                order.fromJson(FIRST, order.toJson(FIRST, ByteBuffer.wrap(order.fromJson(FIRST, deepest)))));
        new Thread(null, roundTrip, "small-stack", 512 << 10).start();
        WireWriter deeper = new WireWriter();
        deeper.delimited(6, roundTrip.get());
        assertTrue(verdict(order, deeper.from(0)).endsWith("limit of 100"));
        assertTrue(verdict(order, ByteBuffer.wrap(HexFormat.of().parseHex("7b".repeat(100_000))))
                .endsWith("limit of 100"));
        assertTrue(jsonError("{\"next\":" + deepest + "}").endsWith("limit of 100"));
        assertTrue(jsonError("{\"anyJson\":" + "[".repeat(100_000)).endsWith("limit of 100"));
    }

    @Test
    void defaultValuesCannotInflateASmallPayload() throws Exception {
        ParsedSchema wide = parse(PROTO3 + "message A { repeated A a = 1;"
                + times(1000, i -> "bool f" + i + " = " + (i + 1) + ";") + "}");
        ByteBuffer payload = ByteBuffer.wrap(HexFormat.of().parseHex("0a00".repeat(200)));
        assertTrue(assertThrows(InvalidPayloadException.class, () -> wide.toJson(FIRST, payload))
                .error()
                .reason()
                .contains("longer than the limit"));
    }

    /** The columns are the members given, and those printed after the empty repeated fields. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "account": 1.8446744073709551615e19, "token": null | "account":"18446744073709551615"
            "token": "-_8"                                      | "token":"+/8="
            "weight": -0.0                                      | "weight":-0.0
            "state": 1                                          | "state":"NEW"
            "at": "2030-01-31T13:00:00.5+01:00"                 | "at":"2030-01-31T12:00:00.500Z"
            "any_json": {"a": [null, 1]}                        | "anyJson":{"a":[null,1.0]}
            "extra": {}                                         | "extra":{}
            "extra": {"sku": "x", "@type": "t/Line"}            | "extra":{"@type":"t/Line","sku":"x"}
            "extra": {"@type": "t/Other", "value": "CAE="}      | "extra":{"@type":"t/Other","value":"CAE="}
            "extra": {"@type": "t/google.protobuf.Value", "value": true} | "extra":{"@type":"t/google.protobuf.Value","value":true}
            """)
    void convertsJson(String given, String printed) throws Exception {
        assertEquals(
                "{\"lines\":[],\"byName\":{},\"codes\":[]," + printed + "}",
                order.toJson(FIRST, ByteBuffer.wrap(order.fromJson(FIRST, "{" + given + "}"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"id": "secret"}                       | field id: expected a number
            {"id": 2147483648}                     | field id: expected a signed 32-bit integer
            {"id": 1.5}                            | field id: expected a signed 32-bit integer
            {"id": 1e999999999}                    | field id: expected a signed 32-bit integer
            {"id": "1e-999999999"}                 | field id: expected a signed 32-bit integer
            {"codes": [1, -1]}                     | field codes[1]: expected an unsigned 32-bit integer
            {"weight": 1e39}                       | field weight: the number is too large for a float
            {"state": "secret"}                    | field state: the value is not defined in enum State
            {"state": 2}                           | field state: the value is not defined in enum State
            {"lines": [{"sku": "secret"}, {}]}     | field lines[1].sku: the required field is missing
            {"lines": [{"sku": "\\ud800"}]}        | field lines[0].sku: the string has an unpaired surrogate
            {"lines": {}}                          | field lines: expected an array
            {"byName": {"secret": {"sku": 1}}}     | field by_name[0].sku: expected a string
            {"byName": {}, "by_name": {}}          | field by_name: the field is given under both its names
            {"account": 1, "token": ""}            | field token: another member of the oneof payer is set too
            {"token": "secret!"}                   | field token: expected base64
            {"at": "secret"}                       | field at: expected an RFC 3339 timestamp
            {"extra": {"@type": "t/Line"}}         | field extra.sku: the required field is missing
            {"extra": {"@type": "secret", "a": 1}} | field extra: the schema does not define
            {"nmae": 1}                            | field nmae: Order has no such field
            {"secret@example.com": 1}              | Order has no such field
            {"id": 1, "id": 2}                     | a JSON object has the same key twice
            {"id": secret}                         | the text is not valid JSON in line 1
            {"codes": [1,                          | the text is not valid JSON in line 1
            {} {}                                  | more text follows
            null                                   | expected an object
            ``                                     | the JSON is empty
            """)
    void invalidJsonIsRefusedWithoutQuotingIt(String json, String error) {
        String message = jsonError(json);
        assertTrue(message.startsWith(error), message);
        assertFalse(message.contains("secret"), message);
    }

    private String jsonError(String json) {
        return assertThrows(InvalidPayloadException.class, () -> order.fromJson(FIRST, json))
                .error()
                .message();
    }

    private static String verdict(ParsedSchema schema, ByteBuffer payload) {
        return schema.validate(FIRST, payload).map(PayloadError::message).orElse("");
    }
}
