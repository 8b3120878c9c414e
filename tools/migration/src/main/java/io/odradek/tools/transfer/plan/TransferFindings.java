package io.odradek.tools.transfer.plan;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The messages that an import or export reports to the operator.
 *
 * @param skipped what is not transferred
 * @param losses where acknowledged records may be lost; nothing is written unless the operator accepts that
 */
public record TransferFindings(Set<String> notes, Set<String> skipped, Set<String> losses) {

    public TransferFindings() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    }
}
