package io.odradek.broker.tls;

import java.nio.ByteBuffer;

/**
 * Finds the hash with which a client signs a TLS 1.2 handshake. BoringSSL accepts SHA-1 there, and neither reports nor disables it,
 * but CertificateVerify travels in the clear (RFC 5246, section 7.4.8). Pure, and confined to its connection.
 */
public final class ClientSignatureScanner {
    /** Why a connection is closed after {@link Result#WEAK}. */
    public static final String REJECTION_REASON =
            "the client signed the handshake with SHA-1, which jdk.tls.disabledAlgorithms forbids";

    private static final int RECORD_HEADER_BYTES = 5;
    private static final int MESSAGE_HEADER_BYTES = 4;
    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int CERTIFICATE_VERIFY = 15;

    /** Lower codes mean no hash and MD5. */
    private static final int SHA1 = 2;

    public enum Result {
        UNDECIDED,
        /** The signature has a stronger hash, or none follows in the clear. */
        PASSED,
        WEAK
    }

    private Result result = Result.UNDECIDED;
    private final int[] recordHeader = new int[RECORD_HEADER_BYTES];
    private int recordHeaderRead;
    private int recordLeft;
    private int messageHeaderRead;
    private int messageType;
    private int messageLeft;

    /** Consumes the client's next bytes, however they are split. */
    public Result scan(ByteBuffer bytes) {
        for (int at = bytes.position(); at < bytes.limit() && result == Result.UNDECIDED; at++) {
            int next = Byte.toUnsignedInt(bytes.get(at));
            if (recordLeft == 0) {
                inRecordHeader(next);
            } else {
                recordLeft--;
                if (recordHeader[0] == HANDSHAKE) {
                    inHandshake(next);
                }
            }
        }
        return result;
    }

    private void inRecordHeader(int next) {
        recordHeader[recordHeaderRead++] = next;
        if (recordHeaderRead < RECORD_HEADER_BYTES) {
            return;
        }
        recordHeaderRead = 0;
        int type = recordHeader[0];
        if (type == HANDSHAKE || type == ALERT) {
            recordLeft = recordHeader[3] << Byte.SIZE | recordHeader[4];
        } else if (type > Byte.MAX_VALUE) {
            // A ClientHello in the format of SSL 2, whose header has two bytes (RFC 5246, appendix E.2).
            int length = (type & Byte.MAX_VALUE) << Byte.SIZE | recordHeader[1];
            recordLeft = Math.max(0, length + 2 - RECORD_HEADER_BYTES);
        } else {
            result = Result.PASSED;
        }
    }

    private void inHandshake(int next) {
        if (messageHeaderRead < MESSAGE_HEADER_BYTES) {
            if (messageHeaderRead++ == 0) {
                messageType = next;
            } else {
                messageLeft = messageLeft << Byte.SIZE | next;
            }
        } else if (messageType == CERTIFICATE_VERIFY) {
            result = next <= SHA1 ? Result.WEAK : Result.PASSED;
        } else {
            messageLeft--;
        }
        if (messageHeaderRead == MESSAGE_HEADER_BYTES && messageLeft == 0) {
            messageHeaderRead = 0;
        }
    }
}
