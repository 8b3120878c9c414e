package io.odradek.tools.mirror;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One direction of MirrorMaker, by the names that its configuration gives the clusters. */
record MirrorFlow(String source, String target) {
    static Optional<MirrorFlow> parse(String text) {
        List<String> names =
                Arrays.stream(text.split("->", -1)).map(String::strip).toList();
        return names.size() == 2 && !names.contains("")
                ? Optional.of(new MirrorFlow(names.getFirst(), names.getLast()))
                : Optional.empty();
    }

    MirrorFlow reverse() {
        return new MirrorFlow(/* source= */ target, /* target= */ source);
    }

    /** Where, on the target, it notes how far it has come. */
    String offsetsTopic() {
        return "mm2-offsets." + source + ".internal";
    }

    /** The group of its workers on the target. */
    String group() {
        return source + "-mm2";
    }

    @Override
    public String toString() {
        return source + "->" + target;
    }
}
