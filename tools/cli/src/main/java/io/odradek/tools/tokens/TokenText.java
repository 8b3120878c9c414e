package io.odradek.tools.tokens;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;

/** Formats delegation tokens as Apache's command does. Pure. */
final class TokenText {
    private static final String ROW = "%-15s %-30s %-15s %-15s %-25s %-15s %-15s %-15s";
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm");

    private TokenText() {}

    /** One row per token, each after an empty line. */
    static List<String> table(Collection<DelegationToken> tokens, ZoneId zone) {
        List<String> lines = new ArrayList<>();
        lines.add(ROW.formatted(
                "TOKENID", "HMAC", "OWNER", "REQUESTER", "RENEWERS", "ISSUEDATE", "EXPIRYDATE", "MAXDATE"));
        for (DelegationToken token : tokens) {
            TokenInformation info = token.tokenInfo();
            lines.add("");
            lines.add(ROW.formatted(
                    info.tokenId(),
                    token.hmacAsBase64String(),
                    info.ownerAsString(),
                    info.tokenRequesterAsString(),
                    info.renewersAsString(),
                    date(info.issueTimestamp(), zone),
                    date(info.expiryTimestamp(), zone),
                    date(info.maxTimestamp(), zone)));
        }
        return lines;
    }

    /**
     * @param ms epoch milliseconds
     */
    static String date(long ms, ZoneId zone) {
        return DATE.format(Instant.ofEpochMilli(ms).atZone(zone));
    }
}
