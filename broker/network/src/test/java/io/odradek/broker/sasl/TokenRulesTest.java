package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import io.odradek.broker.support.TokenSigner;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of RFC 7518 and of Apache Kafka's validator, for keys, headers and claims. The time is second 1000. */
@Timeout(60)
final class TokenRulesTest {
    private static final TokenSigner RSA = TokenSigner.rsa(2048);
    private static final TokenSigner EDWARDS = TokenSigner.edwards("Ed25519");
    private static final String CLAIMS = "{'sub':'anna','aud':'kafka','iss':'idp','iat':900,'exp':2000}";
    private static final String HEADER = "{'alg':'EdDSA','kid':'k'}";

    /** The user, or "-" if the token is refused. */
    private static String user(String keys, String token) throws InterruptedException {
        JwksCache.Source source = new JwksCache.Source() {
            @Override
            public String read() {
                return "{\"keys\":[" + keys + "]}";
            }

            @Override
            public String name() {
                return "the test's keys";
            }
        };
        JwksCache known = new JwksCache(source, new JwksCache.RefreshPolicy(3_600_000, 1, 10));
        Thread reader = Thread.ofVirtual().start(known::refreshForever);
        try {
            var mechanism = new OAuthBearerMechanism(
                    new JwtValidationRules(Set.of("kafka"), "idp", "sub", "scope", 30),
                    known,
                    () -> Instant.ofEpochSecond(1000));
            ByteString message = ByteString.copyFromUtf8("n,,\u0001auth=Bearer " + token + "\u0001\u0001");
            SaslResult result = mechanism.begin().next(message);
            while (result instanceof SaslResult.Deferred) {
                Thread.sleep(1);
                result = mechanism.begin().next(message);
            }
            return result instanceof SaslResult.Accepted accepted ? accepted.user() : "-";
        } finally {
            reader.interrupt();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'sub':'anna'  | 'sub':' anna '              | anna
            'sub':'anna'  | 'sub':7                     | -
            'sub':'anna'  | 'sub':'anna','sub':'root'   | -
            'aud':'kafka' | 'aud':['other','kafka']     | anna
            'aud':'kafka' | 'aud':['kafka',7]           | -
            'aud':'kafka' | 'x':1                       | -
            'iss':'idp'   | 'x':1                       | -
            'iat':900     | 'x':1                       | -
            'iat':900     | 'iat':-1                    | -
            'iat':900     | 'iat':'900'                 | -
            'iat':900     | 'iat':2001                  | -
            'iat':900     | 'iat':1500                  | anna
            'exp':2000    | 'exp':971                   | anna
            'exp':2000    | 'exp':970                   | -
            'exp':2000    | 'exp':1e300                 | -
            'exp':2000    | 'exp':2000.5                | anna
            'exp':2000    | 'exp':2000,'nbf':1030       | anna
            'exp':2000    | 'exp':2000,'nbf':1031       | -
            'exp':2000    | 'exp':2000,'jti':1          | -
            'exp':2000    | 'exp':2000,'scope':'a b'    | anna
            'exp':2000    | 'exp':2000,'scope':' '      | -
            'exp':2000    | 'exp':2000,'scope':['a','a']| -
            """)
    void claims(String from, String to, String expected) throws Exception {
        assertEquals(expected, user(EDWARDS.jwk("'kid':'k'"), EDWARDS.sign(HEADER, CLAIMS.replace(from, to))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'kid':'k','use':'sig','alg':'RS256' | 'alg':'RS256','kid':'k'           | anna
            'kid':'k'                           | 'alg':'RS256'                     | anna
            'kid':'k'                           | 'alg':'RS256','kid':'other'       | -
            'kid':'k','use':'enc'               | 'alg':'RS256','kid':'k'           | -
            'kid':'k','key_ops':['encrypt']     | 'alg':'RS256','kid':'k'           | -
            'kid':'k','key_ops':['verify']      | 'alg':'RS256','kid':'k'           | anna
            'kid':'k','alg':'RS512'             | 'alg':'RS256','kid':'k'           | -
            'kid':'k','x5t':'AAAA'              | 'alg':'RS256','x5t':'BBBB'        | -
            'kid':'k'                           | 'alg':'ES256','kid':'k'           | -
            'kid':'k'                           | 'alg':'HS256','kid':'k'           | -
            'kid':'k'                           | 'alg':'none','kid':'k'            | -
            'kid':'k'                           | 'alg':'RS256','crit':['x'],'x':1  | -
            'kid':'k'                           | 'alg':'RS256','cty':'JWT'         | -
            """)
    void keysAndHeaders(String key, String header, String expected) throws Exception {
        String unusable = "{\"kty\":\"RSA\"},";
        assertEquals(expected, user(unusable + RSA.jwk(key), RSA.sign("{" + header + "}", CLAIMS)));
    }

    @ParameterizedTest
    @CsvSource({"1024, -", "2047, -", "2048, anna"})
    void rsaKeysNeed2048Bits(int bits, String expected) throws Exception {
        TokenSigner signer = bits == 2048 ? RSA : TokenSigner.rsa(bits);
        assertEquals(expected, user(signer.jwk("'kid':'k'"), signer.sign("{'alg':'RS256'}", CLAIMS)));
    }

    @ParameterizedTest
    @CsvSource({"null", "[]", "7"})
    void claimsMustBeAnObject(String claims) throws Exception {
        assertEquals("-", user(EDWARDS.jwk("'kid':'k'"), EDWARDS.sign(HEADER, claims)));
    }

    /** Several keys, because half of them have the sign bit set. */
    @ParameterizedTest
    @CsvSource({"Ed25519", "Ed448"})
    void edDsaSignaturesAreVerified(String curve) throws Exception {
        for (int i = 0; i < 6; i++) {
            TokenSigner signer = TokenSigner.edwards(curve);
            String key = signer.jwk("'kid':'k'");
            assertEquals("anna", user(key, signer.sign(HEADER, CLAIMS)));
            assertEquals("-", user(key, TokenSigner.edwards(curve).sign(HEADER, CLAIMS)));
        }
    }
}
