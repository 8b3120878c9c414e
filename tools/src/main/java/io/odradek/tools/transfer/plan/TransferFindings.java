package io.odradek.tools.transfer.plan;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What whoever runs a transfer has to be told, in sentences.
 *
 * @param skipped what is not taken over
 * @param losses where acknowledged records may be lost: nothing is done unless that is accepted
 */
public record TransferFindings(Set<String> notes, Set<String> skipped, Set<String> losses) {

    public TransferFindings() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    }
}
