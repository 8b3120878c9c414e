package io.odradek.broker.tls;

import io.odradek.common.text.Pem;
import io.odradek.fuzz.FuzzInputs;
import io.odradek.fuzz.FuzzedParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;

/** Fuzzes the parsers of PEM keys, certificates and principal mapping rules. */
public final class TlsParsers {
    /** A test key that protects nothing. */
    private static final String KEY = """
            -----BEGIN PRIVATE KEY-----
            MC4CAQAwBQYDK2VwBCIEIJ1hsZ3v/VpguoRK9JLsLMREScVpezJpGXA7rAMcrn9g
            -----END PRIVATE KEY-----
            """;

    private TlsParsers() {}

    public static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                                "pem",
                                () -> List.of(
                                        FuzzInputs.of(KEY),
                                        FuzzInputs.of(KEY.replace("PRIVATE KEY", "CERTIFICATE")),
                                        FuzzInputs.of(KEY.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"))),
                                TlsParsers::pem,
                                IOException.class,
                                GeneralSecurityException.class)
                        .within(1_000_000, 300),
                FuzzedParser.of(
                        "principal-rules",
                        () -> List.of(
                                FuzzInputs.of("RULE:^CN=(.*?),OU=.*$/$1/L, DEFAULT"),
                                FuzzInputs.of("RULE:CN=(\\w+).*/x$1\\//")),
                        TlsParsers::principalRules,
                        IllegalArgumentException.class));
    }

    private static void pem(byte[] input) throws IOException, GeneralSecurityException {
        try {
            var _ = new Pem(input).certificates();
        } catch (IOException | GeneralSecurityException e) {
            var _ = new Pem(input).key("secret");
        }
    }

    private static void principalRules(byte[] input) {
        SslPrincipalMapper rules = SslPrincipalMapper.parse(new String(input, StandardCharsets.UTF_8));
        try {
            var _ = rules.apply("CN=anna,OU=spool,C=CZ");
        } catch (RuntimeException e) {
            throw new AssertionError("rules that were accepted fail during authentication", e);
        }
    }
}
