package io.odradek.broker.telemetry;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the gauges and sums of OpenTelemetry's {@code MetricsData} field by field, because its generated classes would
 * materialize everything that a client sends, at 30 times the size. Histograms and anything beyond the limits here are
 * skipped. Confined to one thread.
 */
public final class OtlpReader {
    static final int POINTS_MAX = 2_000;
    private static final int LABELS_MAX = 8;
    private static final int TEXT_MAX = 255;

    // Protobuf tags of opentelemetry/proto/metrics/v1 and common/v1: field number and wire type.
    private static final int NESTED = WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int RESOURCES = (1 << 3) | NESTED;
    private static final int SCOPES = (2 << 3) | NESTED;
    private static final int METRICS = (2 << 3) | NESTED;
    private static final int NAME = (1 << 3) | NESTED;
    private static final int GAUGE = (5 << 3) | NESTED;
    private static final int SUM = (7 << 3) | NESTED;
    private static final int POINTS = (1 << 3) | NESTED;
    private static final int MONOTONIC = 3 << 3;
    private static final int AS_DOUBLE = (4 << 3) | WireFormat.WIRETYPE_FIXED64;
    private static final int AS_INT = (6 << 3) | WireFormat.WIRETYPE_FIXED64;
    private static final int ATTRIBUTES = (7 << 3) | NESTED;
    private static final int KEY = (1 << 3) | NESTED;
    private static final int VALUE = (2 << 3) | NESTED;
    private static final int STRING_VALUE = (1 << 3) | NESTED;
    private static final int INT_VALUE = 3 << 3;

    private interface Fields {
        /** Reads or skips the field with this tag. */
        void read(int tag) throws IOException;
    }

    private record Sample(Map<String, String> labels, double value) {}

    private final CodedInputStream in;
    private final List<ClientDataPoint> points = new ArrayList<>();

    // State of the metric, data point and label being read, whose fields may come in any order.
    private final List<Sample> samples = new ArrayList<>();
    private final Map<String, String> labels = new HashMap<>();
    private String name = "";
    private boolean monotonic;
    private double value;
    private String key = "";
    private String label = "";

    private OtlpReader(ByteBuffer bytes) {
        in = CodedInputStream.newInstance(bytes);
    }

    /**
     * @throws IOException if the message is malformed
     */
    public static List<ClientDataPoint> read(ByteBuffer bytes) throws IOException {
        OtlpReader reader = new OtlpReader(bytes);
        reader.fields(reader.within(RESOURCES, reader.within(SCOPES, reader::ofScope)));
        return reader.points;
    }

    private void ofScope(int tag) throws IOException {
        if (tag != METRICS) {
            skip(tag);
            return;
        }
        name = "";
        monotonic = false;
        samples.clear();
        message(this::ofMetric);
        for (Sample sample : samples) {
            points.add(new ClientDataPoint(name, monotonic, sample.labels, sample.value));
        }
    }

    private void ofMetric(int tag) throws IOException {
        switch (tag) {
            case NAME -> name = text();
            case GAUGE, SUM -> message(this::ofNumbers);
            default -> skip(tag);
        }
    }

    private void ofNumbers(int tag) throws IOException {
        if (tag == MONOTONIC) {
            monotonic = in.readBool();
        } else if (tag == POINTS && points.size() + samples.size() < POINTS_MAX) {
            value = 0;
            labels.clear();
            message(this::ofPoint);
            samples.add(new Sample(Map.copyOf(labels), value));
        } else {
            skip(tag);
        }
    }

    private void ofPoint(int tag) throws IOException {
        switch (tag) {
            case AS_DOUBLE -> value = in.readDouble();
            case AS_INT -> value = (double) in.readSFixed64();
            case ATTRIBUTES -> {
                key = "";
                label = "";
                message(this::ofAttribute);
                if (labels.size() < LABELS_MAX) {
                    labels.put(key, label);
                }
            }
            default -> skip(tag);
        }
    }

    private void ofAttribute(int tag) throws IOException {
        switch (tag) {
            case KEY -> key = text();
            case VALUE -> message(this::ofValue);
            default -> skip(tag);
        }
    }

    private void ofValue(int tag) throws IOException {
        switch (tag) {
            case STRING_VALUE -> label = text();
            case INT_VALUE -> label = String.valueOf(in.readInt64());
            default -> skip(tag);
        }
    }

    private Fields within(int wanted, Fields inner) {
        return tag -> {
            if (tag == wanted) {
                message(inner);
            } else {
                skip(tag);
            }
        };
    }

    private void message(Fields fields) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        fields(fields);
        in.popLimit(outer);
    }

    private void fields(Fields fields) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            fields.read(tag);
        }
    }

    private void skip(int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw new InvalidProtocolBufferException("End-group tag without a matching start-group tag");
        }
    }

    private String text() throws IOException {
        String text = in.readString();
        return text.substring(0, Math.min(text.length(), TEXT_MAX));
    }
}
