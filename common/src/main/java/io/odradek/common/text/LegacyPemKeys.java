package io.odradek.common.text;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts unencrypted PEM keys from PKCS#1 (RSA, RFC 8017) and SEC 1 (EC, RFC 5915) to PKCS#8 (RFC 5208). Kubernetes'
 * TLS Secrets often hold the former two, but the JDK and Apache's clients read only the last.
 */
public final class LegacyPemKeys {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA|EC) PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END \\1 PRIVATE KEY-----");

    private static final byte[] VERSION = HexFormat.of().parseHex("020100");
    private static final byte[] RSA_WITHOUT_PARAMETERS = HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int EC_PARAMETERS = 0xa0;

    private LegacyPemKeys() {}

    /**
     * Returns {@code pem} with its first legacy key, if any, in PKCS#8.
     *
     * @throws IOException if that key is malformed
     */
    public static String toPkcs8(String pem) throws IOException {
        Matcher found = KEY.matcher(pem);
        if (!found.find()) {
            return pem;
        }
        try {
            byte[] key = Base64.getMimeDecoder().decode(found.group(2));
            byte[] algorithm = found.group(1).equals("RSA")
                    ? der(SEQUENCE, RSA_WITHOUT_PARAMETERS)
                    : der(SEQUENCE, EC, curve(key));
            byte[] wrapped = der(SEQUENCE, VERSION, algorithm, der(OCTET_STRING, key));
            return found.replaceFirst("-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----"
                    .formatted(Base64.getMimeEncoder().encodeToString(wrapped)));
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new IOException("the %s private key is truncated or malformed".formatted(found.group(1)), e);
        }
    }

    /**
     * Changes the settings of an Apache Kafka client, if its PEM keystore has a legacy key, to hold that key inline.
     *
     * @param pem the content of that keystore
     */
    public static void convertKeystore(Map<String, String> settings, String pem) throws IOException {
        String converted = toPkcs8(pem);
        if (!converted.equals(pem)) {
            // The client picks the blocks that it needs from the text.
            settings.remove("ssl.keystore.location");
            settings.put("ssl.keystore.key", converted);
            settings.putIfAbsent("ssl.keystore.certificate.chain", converted);
        }
    }

    /** The encoded curve of an ECPrivateKey. */
    private static byte[] curve(byte[] key) {
        ByteBuffer fields = ByteBuffer.wrap(content(ByteBuffer.wrap(key)));
        while (true) {
            boolean isCurve = fields.hasRemaining() && fields.get(fields.position()) == (byte) EC_PARAMETERS;
            byte[] field = content(fields);
            if (isCurve) {
                return field;
            }
        }
    }

    /** Reads one DER value of less than 64 KiB, and returns it without its tag and length. */
    private static byte[] content(ByteBuffer in) {
        in.get();
        int first = Byte.toUnsignedInt(in.get());
        int length = switch (first) {
            case 0x81 -> Byte.toUnsignedInt(in.get());
            case 0x82 -> Short.toUnsignedInt(in.getShort());
            default -> first;
        };
        byte[] content = new byte[length];
        in.get(content);
        return content;
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        int lengthBytes = Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(length), Byte.SIZE);
        if (length >= 0x80) {
            value.write(0x80 | lengthBytes);
        }
        for (int i = Math.max(1, lengthBytes) - 1; i >= 0; i--) {
            value.write(length >>> (i * Byte.SIZE));
        }
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }
}
