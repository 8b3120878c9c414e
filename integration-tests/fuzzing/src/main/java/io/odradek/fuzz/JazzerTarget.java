package io.odradek.fuzz;

/** The fuzz target that Jazzer calls with each generated input. */
public final class JazzerTarget {
    private static FuzzedParser parser = FuzzedParsers.ALL.getFirst();

    private JazzerTarget() {}

    /** The parser's name is passed in {@code --target_args}. */
    public static void fuzzerInitialize(String[] args) {
        parser = FuzzedParsers.named(args[0]);
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        FuzzInvariants.check(parser, input);
    }
}
