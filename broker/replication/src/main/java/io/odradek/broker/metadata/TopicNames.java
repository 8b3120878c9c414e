package io.odradek.broker.metadata;

import io.odradek.controller.image.CoordinatorTopics;
import java.util.regex.Pattern;

/** Validates topic names and identifies internal topics. */
public final class TopicNames {
    private TopicNames() {}

    private static final Pattern LEGAL = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    /** The name of the metadata log is reserved. */
    public static boolean isLegal(String name) {
        return LEGAL.matcher(name).matches()
                && !name.equals(".")
                && !name.equals("..")
                && !name.equals("__cluster_metadata");
    }

    /** Whether the topic holds coordinator state. */
    public static boolean isInternal(String name) {
        return CoordinatorTopics.contains(name);
    }
}
