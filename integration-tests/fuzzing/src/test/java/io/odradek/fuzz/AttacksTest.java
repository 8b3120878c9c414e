package io.odradek.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.sasl.JaasEntry;
import io.odradek.broker.tls.SslPrincipalMapper;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.RejectReason;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.Messages;
import io.odradek.wire.message.MetadataRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Known kinds of malicious input that have crashed Kafka and similar brokers. Clients that impersonate replicas are
 * tested in {@code ReplicaFetchGuardTest}.
 */
final class AttacksTest {
    private static final Duration HANG = Duration.ofMinutes(1);
    private static final int DECOMPRESSED_BYTES_MAX = 64 << 10;

    /** Checks that the input is rejected or parsed within the memory limit. */
    private static void assertSurvives(String parser, byte[] input) {
        assertTimeoutPreemptively(HANG, () -> FuzzInvariants.check(FuzzedParsers.named(parser), input));
    }

    @Test
    void countsLargerThanTheInputAllocateNoMemory() throws Exception {
        // Huge values of two, four and five bytes, wherever a request may have a count or length.
        for (byte[] huge : new byte[][] {
            {0x7f, (byte) 0xff},
            {0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff},
            {0, 0x0f, 0x42, 0x3f},
            {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 0x07},
            {(byte) 0xc0, (byte) 0x84, 0x3d}
        }) {
            for (String parser : new String[] {"requests", "group-records", "record-batches", "producer-snapshot"}) {
                FuzzedParser parsed = FuzzedParsers.named(parser);
                for (byte[] seed : parsed.seeds().all()) {
                    for (int at = 0; at + huge.length <= seed.length; at += 1 + seed.length / 50) {
                        byte[] input = seed.clone();
                        System.arraycopy(huge, 0, input, at, huge.length);
                        FuzzInvariants.check(parsed, input);
                    }
                }
            }
        }
    }

    @Test
    void aFloodOfTaggedFieldsIsSkippedOrRejected() {
        // Metadata v9: no topics, the boolean flags, then the maximum number of empty tagged fields, and one more.
        for (int count : new int[] {10_000, 10_001}) {
            byte[] flood = new byte[30_000];
            byte[] head = {0, 3, 0, 9, 0, 0, 0, 1, -1, -1, 0, 0, 0, 0, 0, (byte) (count | 0x80), (byte) (count >> 7)};
            System.arraycopy(head, 0, flood, 0, head.length);
            assertSurvives("requests", flood);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aDecompressionBombIsRejectedEarly(Compression codec) {
        byte[] bomb = FuzzInputs.of(new BatchBuilder()
                .compression(codec)
                .add(1, null, ByteBuffer.allocate(16 << 20))
                .build());
        assertTrue(bomb.length < 1 << 20, bomb.length + " bytes");
        RecordBatchView batch = new RecordBatchView().wrap(ByteBuffer.wrap(bomb), 0);
        var refused =
                assertThrows(MalformedRecordException.class, () -> new RecordIterator(batch, DECOMPRESSED_BYTES_MAX));
        assertEquals(RejectReason.TOO_LARGE, refused.reason());
        assertSurvives("record-batches", bomb);
    }

    /** The JDK's GZIPInputStream recurses for each member until the stack overflows. */
    @Test
    void aHundredThousandEmptyGzipMembersAreHarmless() throws IOException {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        new GZIPOutputStream(member).close();
        ByteBuffer header = new BatchBuilder()
                .compression(Compression.GZIP)
                .add(1, null, null)
                .build();
        int members = 100_000;
        ByteBuffer batch = ByteBuffer.allocate(BatchFormat.RECORDS + members * member.size());
        batch.put(header.slice(0, BatchFormat.RECORDS));
        for (int i = 0; i < members; i++) {
            batch.put(member.toByteArray());
        }
        batch.putInt(BatchFormat.LENGTH, batch.capacity() - BatchFormat.PREFIX);
        var records = new RecordIterator(new RecordBatchView().wrap(batch, 0), DECOMPRESSED_BYTES_MAX);
        assertThrows(MalformedRecordException.class, records::next);
        assertSurvives("gzip", Arrays.copyOfRange(batch.array(), BatchFormat.RECORDS, batch.capacity()));
    }

    @Test
    void aStringNeverGrowsBeyondWhatAResponseCanHold() {
        ByteBuffer frame = ByteBuffer.allocate(4 + 2 + 20_000);
        Arrays.fill(frame.array(), (byte) 0xff);
        frame.putInt(1).putShort((short) 20_000).rewind();
        var refused = assertThrows(
                MalformedMessageException.class,
                () -> Messages.readRequest(ApiKey.METADATA, new WireReader(frame), (short) 1));
        assertTrue(String.valueOf(refused.getMessage()).contains("not UTF-8"), refused.getMessage());

        byte[] name = FuzzInputs.of("é".repeat(10_000));
        frame.position(6).put(name).rewind();
        MetadataRequest read =
                (MetadataRequest) Messages.readRequest(ApiKey.METADATA, new WireReader(frame), (short) 1);
        assertEquals(
                "é".repeat(10_000),
                Objects.requireNonNull(read.topics()).getFirst().name());
    }

    @Test
    void longOrDeeplyNestedInputDoesNotOverflowTheStack() {
        String secret = "x".repeat(100_000);
        assertEquals(
                secret,
                JaasEntry.parse("PlainLoginModule required password=\"" + secret + "\" a='" + secret + "';")
                        .options()
                        .get("password"));
        assertSurvives("principal-rules", FuzzInputs.of("RULE:" + "(".repeat(100_000) + "/$1/"));
        assertSurvives("principal-rules", FuzzInputs.of("RULE:" + "(".repeat(5000) + ")".repeat(5000) + "/$1/"));
        assertSurvives("pem", FuzzInputs.of("-----BEGIN CERTIFICATE-----\n" + "A".repeat(1_000_000)));
        assertSurvives("server-properties", FuzzInputs.of("a=" + "\\\n".repeat(100_000)));
    }

    @Test
    void aRuleWithAnInvalidReplacementIsRejectedWhenParsed() {
        for (String rules : new String[] {"RULE:CN=(.*)/$2/", "RULE:CN=(.*)/$x/", "RULE:CN=(.*)/$/"}) {
            assertThrows(IllegalArgumentException.class, () -> SslPrincipalMapper.parse(rules), rules);
        }
        assertEquals(
                "anna",
                SslPrincipalMapper.parse("RULE:(?x)CN=(.*) # a name/$1/")
                        .apply("CN=anna")
                        .orElseThrow());
    }
}
