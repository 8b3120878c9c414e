package io.odradek.tools.transfer.plan;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What whoever runs a transfer has to be told, in sentences.
 *
 * @param leftBehind what is not taken over
 * @param losses where acknowledged records may be lost: nothing is done unless that is accepted
 */
public record Findings(Set<String> notes, Set<String> leftBehind, Set<String> losses) {

    public Findings() {
        this(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    }
}
