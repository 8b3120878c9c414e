package io.odradek.broker.replica.rules;

import java.util.List;

/** The controller's response to an ISR proposal. Failures that can simply be retried are not reported. */
public sealed interface AlterIsrResult {
    IsrProposal proposal();

    record Accepted(IsrProposal proposal, List<Integer> isr, int partitionEpoch, boolean othersEligible)
            implements AlterIsrResult {}

    /** Nothing changed: a member is fenced, or this broker's registration is stale. The proposal may succeed later. */
    record Rejected(IsrProposal proposal) implements AlterIsrResult {}

    /** The controller knows a newer partition epoch or leader epoch. */
    record Superseded(IsrProposal proposal) implements AlterIsrResult {}
}
