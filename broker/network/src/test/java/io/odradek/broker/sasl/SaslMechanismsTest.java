package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.SaslMechanism.Conversation;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ScramHash;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class SaslMechanismsTest {
    private static final String ANNA = "anna,=";
    private static final String PASSWORD = "пароль \"1\"";
    private static final ByteString SALT = ByteString.copyFromUtf8("some salt");

    private static ScramCredential credential(ScramHash hash) {
        return hash.credential(SALT, hash.saltedPassword(PASSWORD, SALT, 4096), 4096);
    }

    private static SaslMechanism scram(ScramHash hash) {
        Map<ScramUser, ScramCredential> users = Map.of(hash.user(ANNA), credential(hash));
        var random = new SplittableRandom(1);
        return new io.odradek.broker.sasl.ScramMechanism(
                hash, () -> users, new DelegationTokenCredentials(null, Map::of, () -> 0, random), random);
    }

    /** Runs Apache Kafka's SCRAM client until it is accepted or rejected. */
    private static SaslResult apachesClient(ScramHash hash, String user, String password)
            throws SaslException, NoSuchAlgorithmException {
        var client = new ScramSaslClient(ScramMechanism.forMechanismName(hash.mechanism()), callbacks -> {
            for (Callback callback : callbacks) {
                switch (callback) {
                    case NameCallback name -> name.setName(user);
                    case PasswordCallback secret -> secret.setPassword(password.toCharArray());
                    default -> {}
                }
            }
        });
        Conversation server = scram(hash).begin();
        byte[] message = client.evaluateChallenge(new byte[0]);
        while (true) {
            SaslResult result = server.next(ByteString.copyFrom(message));
            switch (result) {
                case SaslResult.Challenge(ByteString next) -> message = client.evaluateChallenge(next.toByteArray());
                case SaslResult.Accepted(ByteString last, String _, long _) -> {
                    client.evaluateChallenge(last.toByteArray());
                    assertTrue(client.isComplete(), "the client has verified the server's signature");
                    return result;
                }
                case SaslResult.Rejected _, SaslResult.Deferred _ -> {
                    return result;
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void apachesClientAuthenticatesWithItsPassword(ScramHash hash) throws Exception {
        assertEquals(
                ANNA,
                assertInstanceOf(SaslResult.Accepted.class, apachesClient(hash, ANNA, PASSWORD))
                        .user());
        assertEquals(
                "wrong password for user 'anna,='",
                assertInstanceOf(SaslResult.Rejected.class, apachesClient(hash, ANNA, "guess"))
                        .reason());
    }

    @Test
    void clientCannotEnumerateUsers() throws Exception {
        assertEquals(
                "user 'otto' has no credential for SCRAM-SHA-256",
                assertInstanceOf(SaslResult.Rejected.class, apachesClient(ScramHash.SHA_256, "otto", PASSWORD))
                        .reason());
        SaslMechanism mechanism = scram(ScramHash.SHA_256);
        assertEquals(saltOf(mechanism, "otto"), saltOf(mechanism, "otto"));
    }

    private static String saltOf(SaslMechanism mechanism, String user) {
        SaslResult result = mechanism.begin().next(ByteString.copyFromUtf8("n,,n=" + user + ",r=abc"));
        String challenge =
                assertInstanceOf(SaslResult.Challenge.class, result).message().toStringUtf8();
        return challenge.substring(challenge.indexOf(",s="));
    }

    @ParameterizedTest
    @EnumSource
    void brokersAuthenticateEachOther(ScramHash hash) throws Exception {
        SaslLogin login = new ScramLogin(hash, ANNA, PASSWORD, new SplittableRandom(2));
        for (int i = 0; i < 2; i++) {
            Conversation server = scram(hash).begin();
            SaslLogin.Conversation client = login.begin("localhost");
            ByteString proof =
                    client.next(challenge(server.next(client.first()))).orElseThrow();
            ByteString last = assertInstanceOf(SaslResult.Accepted.class, server.next(proof))
                    .message();
            assertTrue(client.next(last).isEmpty());
            assertThrows(SaslLogin.LoginFailedException.class, () -> client.next(ByteString.copyFromUtf8("v=abcd")));
        }
    }

    private static ByteString challenge(SaslResult result) {
        return assertInstanceOf(SaslResult.Challenge.class, result).message();
    }

    /** Before 2.6.1, librdkafka repeats its own nonce before the combined nonce. */
    @Test
    void librdkafkaAuthenticates() {
        Conversation server = scram(ScramHash.SHA_256).begin();
        String first = "n=anna=2C=3D,r=abc";
        String challenge =
                challenge(server.next(ByteString.copyFromUtf8("n,," + first))).toStringUtf8();
        String last = "c=biws,r=abc" + challenge.substring(2, challenge.indexOf(','));
        ByteString key = ScramHash.SHA_256.hmac(ScramHash.SHA_256.saltedPassword(PASSWORD, SALT, 4096), "Client Key");
        ByteString proof = ScramHash.xor(
                key, ScramHash.SHA_256.hmac(ScramHash.SHA_256.hash(key), first + "," + challenge + "," + last));
        SaslResult result = server.next(
                ByteString.copyFromUtf8(last + ",p=" + io.odradek.broker.sasl.ScramMechanism.base64(proof)));
        assertEquals(ANNA, assertInstanceOf(SaslResult.Accepted.class, result).user());
    }

    @Test
    void plainComparesPasswords() throws Exception {
        SaslMechanism plain = new PlainMechanism(Map.of("anna", PASSWORD));
        SaslResult right = plain.begin()
                .next(new PlainLogin("anna", PASSWORD).begin("localhost").first());
        assertEquals("anna", assertInstanceOf(SaslResult.Accepted.class, right).user());
        for (String wrong :
                List.of("\0anna\0guess", "\0otto\0" + PASSWORD, "otto\0anna\0" + PASSWORD, "anna", "", "\0\0")) {
            SaslResult result = plain.begin().next(ByteString.copyFromUtf8(wrong));
            String reason =
                    assertInstanceOf(SaslResult.Rejected.class, result, wrong).reason();
            assertTrue(!reason.contains(PASSWORD), reason);
        }
    }

    @Test
    void malformedScramMessagesAreRejected() {
        for (String first : List.of("", "n,,", "p=tls-unique,,n=anna,r=abc", "n,a=otto,n=anna,r=abc")) {
            SaslResult result = scram(ScramHash.SHA_512).begin().next(ByteString.copyFromUtf8(first));
            assertInstanceOf(SaslResult.Rejected.class, result, first);
        }
        for (String last :
                List.of("", "c=biws,r=abc,p=AA==", "c=biws,r=%s,p=?", "c=eSws,r=%s,p=AA==", "c=biws,r=%s,p=AA==")) {
            Conversation server = scram(ScramHash.SHA_512).begin();
            String challenge = challenge(server.next(ByteString.copyFromUtf8("n,,n=anna,r=abc")))
                    .toStringUtf8();
            String nonce = challenge.substring(2, challenge.indexOf(','));
            assertInstanceOf(
                    SaslResult.Rejected.class, server.next(ByteString.copyFromUtf8(last.formatted(nonce))), last);
        }
    }
}
