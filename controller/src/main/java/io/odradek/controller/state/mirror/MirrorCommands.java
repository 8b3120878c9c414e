package io.odradek.controller.state.mirror;

import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;

/** Decides a {@link MirrorCommand}. */
public final class MirrorCommands {
    private MirrorCommands() {}

    /** @param wallMs the time of the request, in epoch milliseconds */
    public static Decision<MirrorResult> decide(
            CommandContext context, MirrorCommand command, PolicyVerdicts policies, long wallMs) {
        var draft = new MirrorDraft(context, command.getMirror());
        try {
            switch (command.getCommandCase()) {
                case CONFIGURE -> new MirrorDefinition(draft).configure(command.getConfigure());
                case DELETE -> new MirrorDefinition(draft).delete();
                case ADD_TOPICS -> new MirrorTopics(draft, policies).add(command.getAddTopics(), wallMs);
                case GROW_TOPICS -> new MirrorTopics(draft, policies).grow(command.getGrowTopics());
                case CONFIGURE_TOPICS -> new MirrorTopics(draft, policies).configure(command.getConfigureTopics());
                case SYNC_ACLS -> new MirrorAcls(draft).sync(command.getSyncAcls());
                case CHANGE_PHASE -> new MirrorPhases(draft).change(command.getChangePhase());
                case RECORD_CUT -> new MirrorPhases(draft).recordCut(command.getRecordCut());
                case DRAINED -> new MirrorPhases(draft).drained(command.getDrained());
                case FINAL_OFFSETS -> new MirrorPhases(draft).finalOffsets(command.getFinalOffsets());
                case REPORTS -> new PartitionReportRules(draft, command.getBrokerId()).apply(command.getReports());
                case LEAVE_CUT -> new MirrorPhases(draft).leaveCut(command.getLeaveCut());
                case CLAIMS -> new ClaimRules(draft).apply(command.getClaims());
                case SOURCE_EPOCHS -> new ClaimRules(draft).noteSourceEpochs(command.getSourceEpochs());
                case SYNC_ACCESS -> new MirrorAccess(draft).sync(command.getSyncAccess());
                case CHANGE_OWNERS -> new OwnerRules(draft).change(command.getChangeOwners(), wallMs);
                case RECLAIM -> new OwnerRules(draft).reclaim(command.getReclaim());
                case COMMAND_NOT_SET -> throw MirrorDraft.invalid("This controller does not know the mirror command.");
            }
        } catch (ItemRejectedException rejection) {
            return Decision.reply(failed(rejection.error()));
        }
        return draft.decision();
    }

    public static MirrorResult failed(ApiError error) {
        return MirrorResult.newBuilder()
                .setErrorCode(error.code().code())
                .setErrorMessage(error.message())
                .build();
    }
}
