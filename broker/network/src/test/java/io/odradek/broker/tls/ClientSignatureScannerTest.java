package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.tls.ClientSignatureScanner.Result;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientSignatureScannerTest {
    /** Its body looks like the start of a CertificateVerify with SHA-1. */
    private static final String HELLO = "160301000a 01000006 0f0000020201 ";

    @ParameterizedTest
    @CsvSource({
        "UNDECIDED, " + HELLO,
        "WEAK,      " + HELLO + "1603030006 0f000002 0201",
        "PASSED,    " + HELLO + "1603030006 0f000002 0401",
        "PASSED,    " + HELLO + "1603030006 0f000002 0804",
        // After an empty message in the same record; split across records; after a warning alert.
        "WEAK,      " + HELLO + "160303000a 0b000000 0f000002 0201",
        "WEAK,      " + HELLO + "1603030002 0f00 1603030000 1603030002 0002 1603030002 0201",
        "WEAK,      " + HELLO + "1503030002 015a 1603030006 0f000002 0201",
        // After a hello in the format of SSL 2.
        "WEAK,      8006 010303141414 1603030006 0f000002 0201",
        // What follows ChangeCipherSpec is encrypted.
        "PASSED,    " + HELLO + "1403030001 01 1603030006 0f000002 0201"
    })
    void theHashIsFoundHoweverTheBytesArrive(Result expected, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        for (int split = 0; split <= bytes.length; split++) {
            var scanner = new ClientSignatureScanner();
            var _ = scanner.scan(ByteBuffer.wrap(bytes, 0, split));
            assertEquals(expected, scanner.scan(ByteBuffer.wrap(bytes, split, bytes.length - split)));
        }
    }
}
