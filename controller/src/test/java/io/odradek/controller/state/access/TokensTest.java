package io.odradek.controller.state.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.access.ChangeToken.Kind;
import io.odradek.wire.api.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests delegation token commands against the responses of Apache Kafka 4.4.0. */
final class TokensTest {
    private static final Principal ANNA = Principal.of("User:anna");
    private static final Principal OTTO = Principal.of("User:otto");
    private static final Principal LENA = Principal.of("User:lena");
    private static final long NOW = 1_800_000_000_000L;
    private static final long DAY = 86_400_000;
    private static final String SECRET = "a secret";

    private final ControllerHarness harness = new ControllerHarness(Map.of("delegation.token.secret.key", SECRET));

    private CreateToken.Reply create(long lifetimeMs) {
        return harness.run(ControllerState.createToken(new CreateToken(ANNA, LENA, List.of(OTTO), lifetimeMs, NOW)));
    }

    private ChangeToken.Reply change(Kind kind, String id, Principal principal, long periodMs, long atMs) {
        ByteString hmac = TokenSecret.of(SECRET).orElseThrow().hmac(id);
        return harness.run(ControllerState.changeToken(new ChangeToken(kind, hmac, principal, periodMs, atMs)));
    }

    private static ChangeToken.Reply refused(ErrorCode error) {
        return new ChangeToken.Reply(error, 0);
    }

    private static ChangeToken.Reply until(long expiryMs) {
        return new ChangeToken.Reply(ErrorCode.NONE, expiryMs);
    }

    @Test
    void aTokenIsValidForADayAndCanBeRenewedForAWeek() {
        CreateToken.Reply reply = create(-1);
        var token = new DelegationToken(ANNA, LENA, List.of(OTTO), NOW, NOW + 7 * DAY, NOW + DAY);
        assertEquals(new CreateToken.Reply(ErrorCode.NONE, reply.id(), token), reply);
        assertEquals(Map.of(reply.id(), token), harness.image().access().tokens());
        assertEquals(22, reply.id().length());
        ClusterImage image = harness.image();
        assertEquals(image, ClusterImage.EMPTY.apply(image.offset(), image.epoch(), ImageRecords.snapshot(image)));
    }

    @Test
    void aRequesterMayShortenTheLifetimeButNotExtendIt() {
        assertEquals(NOW + 1000, create(1000).token().expiryMs());
        assertEquals(NOW + 2 * DAY, create(2 * DAY).token().maxMs());
        assertEquals(NOW + 7 * DAY, create(Long.MAX_VALUE).token().maxMs());
        assertEquals(NOW + 7 * DAY, create(0).token().maxMs());
    }

    @Test
    void ownerAndRenewersMayRenewWithinTheLifetime() {
        String id = create(2 * DAY).id();
        assertEquals(until(NOW + DAY + 5), change(Kind.RENEW, id, ANNA, -1, NOW + 5));
        assertEquals(until(NOW + 1005), change(Kind.RENEW, id, OTTO, 1000, NOW + 5));
        assertEquals(until(NOW + DAY), change(Kind.RENEW, id, OTTO, Long.MAX_VALUE, NOW));
        change(Kind.EXPIRE, id, ANNA, 2 * DAY, NOW);
        assertEquals(until(NOW + 2 * DAY), change(Kind.RENEW, id, OTTO, -1, NOW + 2 * DAY - 5));
        assertEquals(
                refused(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH),
                change(Kind.RENEW, id, LENA, -1, NOW),
                "the requester of another user's token may not renew it");
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_NOT_FOUND), change(Kind.RENEW, "another", ANNA, -1, NOW));
    }

    @Test
    void anExpiredTokenCanOnlyBeRemoved() {
        String id = create(1000).id();
        long later = NOW + 1001;
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_EXPIRED), change(Kind.RENEW, id, ANNA, -1, later));
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_EXPIRED), change(Kind.RENEW, id, LENA, -1, later));
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_EXPIRED), change(Kind.EXPIRE, id, ANNA, 1, later));
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH), change(Kind.EXPIRE, id, LENA, 1, later));
        assertEquals(until(later), change(Kind.EXPIRE, id, ANNA, -1, later));
        assertEquals(refused(ErrorCode.DELEGATION_TOKEN_NOT_FOUND), change(Kind.EXPIRE, id, ANNA, -1, later));
        assertEquals(Map.of(), harness.image().access().tokens());
    }

    @Test
    void expiredOnesAreRemovedInAsManyBatchesAsItTakes() {
        ControllerHarness small =
                new ControllerHarness(Map.of("delegation.token.secret.key", SECRET), new SplittableRandom(1), 200);
        for (long lifetimeMs : new long[] {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 1000}) {
            small.run(ControllerState.createToken(new CreateToken(ANNA, ANNA, List.of(), lifetimeMs, NOW)));
        }
        assertEquals(10, small.run(ControllerState.removeExpiredTokens(NOW + 11)));
        assertTrue(small.batches > 1);
        assertEquals(1, small.image().access().tokens().size());
        assertEquals(0, small.run(ControllerState.removeExpiredTokens(NOW + 11)));
        assertTrue(small.last.isEmpty());
    }

    @Test
    void tokensAreDisabledWithoutASecret() {
        ControllerHarness without = new ControllerHarness(Map.of());
        var create = new CreateToken(ANNA, ANNA, List.of(), -1, NOW);
        assertEquals(
                ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED,
                without.run(ControllerState.createToken(create)).error());
        var renew = new ChangeToken(Kind.RENEW, ByteString.EMPTY, ANNA, -1, NOW);
        assertEquals(
                refused(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED), without.run(ControllerState.changeToken(renew)));
        assertTrue(without.last.isEmpty());
    }

    @Test
    void anOversizedTokenIsRejected() {
        var many = Collections.nCopies(5_000, OTTO);
        var create = new CreateToken(ANNA, ANNA, many, -1, NOW);
        assertEquals(
                ErrorCode.INVALID_REQUEST,
                harness.run(ControllerState.createToken(create)).error());
        assertTrue(harness.last.isEmpty());
    }

    @Test
    void tokenRecordsOmitTheHmac() {
        CreateToken.Reply reply = create(-1);
        ByteString value = harness.last.getFirst().toByteString();
        assertTrue(contains(value, ByteString.copyFromUtf8(reply.id())));
        assertFalse(contains(value, TokenSecret.of(SECRET).orElseThrow().hmac(reply.id())));
    }

    private static boolean contains(ByteString all, ByteString part) {
        return IntStream.rangeClosed(0, all.size() - part.size())
                .anyMatch(i -> all.substring(i, i + part.size()).equals(part));
    }
}
