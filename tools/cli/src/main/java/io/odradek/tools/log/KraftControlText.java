package io.odradek.tools.log;

import io.odradek.tools.cli.Json;
import io.odradek.tools.console.GroupRecordJson;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.KRaftVersionRecord;
import io.odradek.wire.message.LeaderChangeMessage;
import io.odradek.wire.message.SnapshotFooterRecord;
import io.odradek.wire.message.SnapshotHeaderRecord;
import io.odradek.wire.message.VotersRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the control records of Apache Kafka's own metadata log. Pure. */
final class KraftControlText {
    private static final short LEADER_CHANGE = 2;
    private static final short SNAPSHOT_HEADER = 3;
    private static final short SNAPSHOT_FOOTER = 4;
    private static final short KRAFT_VERSION = 5;
    private static final short KRAFT_VOTERS = 6;

    private KraftControlText() {}

    /** Empty for another type, or a value that cannot be read. */
    static Optional<String> of(short type, ByteBuffer value) {
        WireReader in = new WireReader(value.duplicate());
        try {
            short version = in.peekInt16("version", 0);
            return Optional.ofNullable(
                    switch (type) {
                        case LEADER_CHANGE -> " LeaderChange: " + leaderChange(LeaderChangeMessage.read(in, version));
                        case SNAPSHOT_HEADER -> " SnapshotHeader " + json(SnapshotHeaderRecord.read(in, version));
                        case SNAPSHOT_FOOTER -> " SnapshotFooter " + json(SnapshotFooterRecord.read(in, version));
                        case KRAFT_VERSION -> " KRaftVersion " + json(KRaftVersionRecord.read(in, version));
                        case KRAFT_VOTERS -> " KRaftVoters " + json(VotersRecord.read(in, version));
                        default -> null;
                    });
        } catch (MalformedMessageException | UnsupportedVersionException e) {
            return Optional.empty();
        }
    }

    private static String leaderChange(LeaderChangeMessage change) {
        Map<String, @Nullable Object> fields = GroupRecordJson.fields(change);
        if (change.version() == 0) {
            fields.put("voters", ids(change.voters()));
            fields.put("grantingVoters", ids(change.grantingVoters()));
        }
        return Json.write(fields);
    }

    private static List<Map<String, @Nullable Object>> ids(List<LeaderChangeMessage.Voter> voters) {
        return voters.stream()
                .map(voter -> Json.object("voterId", voter.voterId()))
                .toList();
    }

    private static String json(Object message) {
        return Json.write(GroupRecordJson.fields(message));
    }
}
