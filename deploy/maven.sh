# shellcheck shell=bash
# Sourced by the scripts that build.

# maven ARGUMENT...: runs Maven on JDK 25, whichever java is the default, so that one warm compiler serves all modules.
maven() (
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/src/bin/odradek-env.sh"
    java=$(find_java javac) || exit 1
    # The last two options silence JDK 25's warnings about Maven's own libraries.
    options="${MAVEN_OPTS:--XX:+UseParallelGC -Xms512m} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
    # Four threads even on two cores: the modules that only download overlap with those that compile.
    exec env JAVA_HOME="${java%/bin/java}" MAVEN_OPTS="$options" mvn -B -T 4 "$@"
)
