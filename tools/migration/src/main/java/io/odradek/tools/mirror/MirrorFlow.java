package io.odradek.tools.mirror;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** One replication flow of MirrorMaker, identified by the cluster aliases in its configuration. */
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

    /** The topic on the target in which the flow stores its source offsets. */
    String offsetsTopic() {
        return "mm2-offsets." + source + ".internal";
    }

    /** The Connect group of the flow's workers on the target. */
    String group() {
        return source + "-mm2";
    }

    @Override
    public String toString() {
        return source + "->" + target;
    }
}
