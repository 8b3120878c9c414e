package io.odradek.broker.metadata;

import io.odradek.controller.image.CoordinatorTopics;
import java.util.regex.Pattern;

/** Rules of topic names. */
public final class TopicNames {
    private TopicNames() {}

    private static final Pattern LEGAL = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    /** The controllers' log has a name that no topic can have. */
    public static boolean isLegal(String name) {
        return LEGAL.matcher(name).matches()
                && !name.equals(".")
                && !name.equals("..")
                && !name.equals("__cluster_metadata");
    }

    /** Topics the brokers keep their own state in. */
    public static boolean isInternal(String name) {
        return CoordinatorTopics.contains(name);
    }
}
