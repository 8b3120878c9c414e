package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Set;

/**
 * The recent deletions of the topics that a question is about.
 *
 * @param existing the deleted topics whose name is in use again
 * @param lostOffsets the deleted topics for which the group in question had offsets
 * @param restorable the names of all deleted topics that can be restored, whether in question or not
 */
public record DeletedTopicFacts(
        List<TopicDeletion> deletions, Set<String> existing, Set<String> lostOffsets, List<String> restorable) {}
