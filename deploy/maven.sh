# shellcheck shell=bash
# Sourced by the scripts that build.

# maven ARGUMENT...: runs Maven on JDK 25, whichever java is the default, so that one warm compiler serves all modules.
maven() (
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/src/bin/odradek-env.sh"
    java=$(find_java javac) || exit 1
    export JAVA_HOME=${java%/bin/java}
    # The last two options silence JDK 25's warnings about Maven's own libraries.
    export MAVEN_OPTS="${MAVEN_OPTS:--XX:+UseParallelGC -Xms512m} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
    # Four threads even on two cores: the modules that only download overlap with those that compile.
    exec mvn -B -T 4 "$@"
)
