package io.odradek.broker.tls;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The source of a keystore or truststore: a file, or PEM text in the configuration.
 *
 * @param setting the name of the config key that sets it
 * @param type JKS, PKCS12 or PEM
 * @param location empty if {@code pem} holds the content
 * @param password the file's password; empty for none
 */
public record KeyStoreSource(String setting, String type, String location, String password, String pem) {
    private static final int BYTES_MAX = 10 << 20;

    /** Whether a file or PEM text is configured. */
    public boolean isConfigured() {
        return !location.isEmpty() || !pem.isEmpty();
    }

    public boolean isPem() {
        return !pem.isEmpty() || type.equals("PEM");
    }

    /**
     * @throws TlsException if the file is missing or unreadable
     */
    byte[] read(Disk disk) throws TlsException {
        if (!pem.isEmpty()) {
            return pem.getBytes(StandardCharsets.UTF_8);
        }
        try {
            ByteBuffer bytes = WholeFile.read(disk, Path.of(location), BYTES_MAX)
                    .orElseThrow(
                            () -> new TlsException("%s: there is no file %s".formatted(setting, printableLocation())));
            byte[] all = new byte[bytes.remaining()];
            bytes.get(all);
            return all;
        } catch (TlsException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new TlsException(
                    "%s: cannot read %s: %s"
                            .formatted(setting, printableLocation(), oneLine(String.valueOf(e.getMessage()))),
                    e);
        }
    }

    static InputStream stream(byte[] bytes) {
        return new ByteArrayInputStream(bytes);
    }

    /** Returns the config key and location, as the prefix of an error message. */
    String describe() {
        return location.isEmpty() ? setting : setting + ": " + printableLocation();
    }

    private String printableLocation() {
        return oneLine(location);
    }

    /** A location can come from kafka-configs.sh, and must not forge a log line. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    /** Omits the password and the key material. */
    @Override
    public String toString() {
        return "KeyStoreSource[" + describe() + "]";
    }
}
