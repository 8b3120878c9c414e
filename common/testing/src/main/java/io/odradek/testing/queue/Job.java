package io.odradek.testing.queue;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** A unit of work of the queue. */
sealed interface Job {
    /** How a job shares the machine. */
    enum Sharing {
        /** It depends on the machine's speed, so only {@link #SPARE} jobs run beside it. */
        ALONE,
        /** It runs beside others of its kind. */
        SHARED,
        /** It runs at idle priority, on CPU time that no other job wants. */
        SPARE
    }

    String name();

    Sharing sharing();

    /** Jobs with equal groups can run one after another in the same JVM. */
    Object group();

    /** Where its output is kept. */
    Path log();

    /** The tests of a module that share a class path: those of Surefire, or with {@code packaged} those of Failsafe. */
    record Suite(Path module, boolean packaged) {}

    /**
     * @param methods a pattern for the names of the methods to run, with * for any text
     * @param tags a JUnit tag expression
     */
    record TestClass(Suite group, String className, String methods, String tags, Sharing sharing) implements Job {
        /** This class with the methods of a {@code CLASS[#METHOD]} pattern, unless the pattern names another class. */
        Optional<TestClass> chosenBy(String pattern) {
            String[] parts = pattern.split("#", 2);
            return className.matches("(.*\\.)?" + parts[0].replace("*", "[^.]*"))
                    ? Optional.of(new TestClass(group, className, parts.length > 1 ? parts[1] : "*", tags, sharing))
                    : Optional.empty();
        }

        @Override
        public String name() {
            return group.module() + " " + className.substring(className.lastIndexOf('.') + 1);
        }

        @Override
        public Path log() {
            return group.module().resolve("target/test-logs/" + className + ".log");
        }
    }

    /** A shell command, run in the repository's root. It passes if its exit status is 0. */
    record Step(String name, Sharing sharing, String command) implements Job {
        /** Parses {@code SHARING:NAME:COMMAND}. */
        static Step parse(String text) {
            String[] parts = text.split(":", 3);
            if (parts.length < 3) {
                throw new IllegalArgumentException("A step is SHARING:NAME:COMMAND, not " + text);
            }
            return new Step(parts[1], Sharing.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts[2]);
        }

        @Override
        public Object group() {
            return this;
        }

        @Override
        public Path log() {
            return Path.of("target/test-logs", name.replaceAll("\\W+", "-") + ".log");
        }
    }
}
