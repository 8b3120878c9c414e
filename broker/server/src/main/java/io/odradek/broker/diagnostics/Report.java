package io.odradek.broker.diagnostics;

import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Builds a report of bounded size as the entries of a DescribeConfigs response. An entry's name is {@code KIND/NUMBER},
 * and its value holds URL-encoded fields, so readers can skip the kinds and fields that they do not know. If anything
 * was left out, there is an entry of the kind {@code truncated}. Confined to one thread.
 */
final class Report {
    private static final int MAX_CHARS = 4 << 20;
    private static final int MAX_ENTRY_CHARS = 30_000;

    private final List<DescribeConfigsResourceResult> entries = new ArrayList<>();
    private int chars;
    private boolean truncated;

    /** @param fields names and values, alternating */
    void add(String kind, Object... fields) {
        if (chars > MAX_CHARS) {
            markTruncated();
            return;
        }
        StringJoiner value = new StringJoiner("&");
        for (int i = 0; i < fields.length; i += 2) {
            value.add(fields[i] + "=" + URLEncoder.encode(String.valueOf(fields[i + 1]), StandardCharsets.UTF_8));
        }
        if (value.length() > MAX_ENTRY_CHARS) {
            markTruncated();
        } else {
            append(kind, value.toString());
        }
    }

    void markTruncated() {
        if (!truncated) {
            truncated = true;
            append("truncated", "");
        }
    }

    private void append(String kind, String value) {
        chars += value.length();
        entries.add(DescribeConfigsResourceResult.builder()
                .name(kind + "/" + entries.size())
                .value(value)
                .readOnly(true)
                .configSource((byte) 0)
                .synonyms(List.of())
                .documentation(null)
                .build());
    }

    List<DescribeConfigsResourceResult> entries() {
        return List.copyOf(entries);
    }
}
