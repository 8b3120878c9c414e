package io.odradek.fuzz;

/** What Jazzer calls with every input it makes. */
public final class JazzerTarget {
    private static FuzzedParser parser = FuzzedParsers.ALL.getFirst();

    private JazzerTarget() {}

    /** The parser's name comes by {@code --target_args}. */
    public static void fuzzerInitialize(String[] args) {
        parser = FuzzedParsers.named(args[0]);
    }

    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        FuzzInvariants.check(parser, input);
    }
}
