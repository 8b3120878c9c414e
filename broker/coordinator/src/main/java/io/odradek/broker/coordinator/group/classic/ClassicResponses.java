package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds JoinGroup and SyncGroup responses for the version of the request. */
final class ClassicResponses {
    private static final int NULL_PROTOCOL_NAME_VERSION = 7;
    static final int SKIP_ASSIGNMENT_VERSION = 9;

    private ClassicResponses() {}

    /**
     * @param memberId the id in the request, or the id to rejoin with
     */
    static JoinGroupResponse joinError(String memberId, ErrorCode error, short version) {
        return JoinGroupResponse.builder()
                .errorCode(error.code())
                .memberId(memberId)
                .protocolName(version >= NULL_PROTOCOL_NAME_VERSION ? null : "")
                .build();
    }

    /** The response for the current generation. Only the leader receives the member list. */
    static JoinGroupResponse joined(ClassicGroup group, ClassicMember member) {
        String leaderId = group.leaderId();
        return joined(
                group,
                member,
                leaderId == null ? "" : leaderId,
                group.isLeader(member) ? allMembers(group) : List.of(),
                false);
    }

    static JoinGroupResponse joined(
            ClassicGroup group,
            ClassicMember member,
            String leaderId,
            List<JoinGroupResponseMember> members,
            boolean skipAssignment) {
        return JoinGroupResponse.builder()
                .generationId(group.generation())
                .protocolType(group.protocolType())
                .protocolName(group.protocol())
                .leader(leaderId)
                .skipAssignment(skipAssignment)
                .memberId(member.id())
                .members(members)
                .build();
    }

    static List<JoinGroupResponseMember> allMembers(ClassicGroup group) {
        List<JoinGroupResponseMember> members = new ArrayList<>(group.size());
        for (ClassicMember member : group.members()) {
            members.add(JoinGroupResponseMember.builder()
                    .memberId(member.id())
                    .groupInstanceId(member.instanceId())
                    .metadata(member.metadataFor(group.protocol()))
                    .build());
        }
        return List.copyOf(members);
    }

    static SyncGroupResponse syncError(ErrorCode error) {
        return SyncGroupResponse.builder()
                .errorCode(error.code())
                .assignment(ClassicMember.EMPTY_BYTES)
                .build();
    }

    static SyncGroupResponse synced(ClassicGroup group, ClassicMember member) {
        return SyncGroupResponse.builder()
                .protocolType(group.protocolType())
                .protocolName(group.protocol())
                .assignment(member.assignment())
                .build();
    }

    static void failJoin(
            @Nullable ParkedRequest<JoinGroupResponse> join, String memberId, ErrorCode error, CoordinatorEffects out) {
        if (join != null) {
            out.reply(join.to(), joinError(memberId, error, join.version()));
        }
    }

    static void failSync(ClassicMember member, ErrorCode error, CoordinatorEffects out) {
        ParkedRequest<SyncGroupResponse> sync = member.sync;
        member.sync = null;
        if (sync != null) {
            out.reply(sync.to(), syncError(error));
        }
    }
}
