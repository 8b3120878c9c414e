# shellcheck shell=bash
# Sourced by the scripts that build.

# remove_outdated_libraries CHECKOUT: removes the copies of libraries that were made before the last change to a POM. Maven only adds
# copies, so a library would stay on the class path beside its next version.
remove_outdated_libraries() {
    local poms=() pom newest='' copies
    while IFS= read -r pom; do
        poms+=("$pom")
        if [ "$pom" -nt "$newest" ]; then newest=$pom; fi
    done < <(find "$1" \( -name target -o -name src -o -name node_modules -o -name .git \) -prune -o -name pom.xml -print)
    for pom in ${poms[@]+"${poms[@]}"}; do
        for copies in "${pom%/*}"/target/{libs,odradek/libs,kafka-tools,classes/META-INF/odradek-testkit}; do
            # By the time of the last status change, because the build gives the distribution a fixed modification time.
            if [ -d "$copies" ] && [ -z "$(find "$copies" -prune -cnewer "$newest")" ]; then rm -rf "$copies"; fi
        done
    done
}

# maven ARGUMENT...: runs Maven on JDK 25, whichever java is the default.
maven() (
    # shellcheck source=/dev/null
    . "${BASH_SOURCE[0]%/*}/src/bin/odradek-env.sh"
    java=$(find_java javac) || exit 1
    remove_outdated_libraries "${BASH_SOURCE[0]%/*}/.."
    # The last two options silence JDK 25's warnings about Maven's own libraries.
    options="${MAVEN_OPTS:--XX:+UseParallelGC -Xms512m} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"
    # Downloads from no repository that another project's POM names.
    export MAVEN_ARGS="${MAVEN_ARGS:-} --ignore-transitive-repositories"
    # Four threads even on two cores: the modules that only download overlap with those that compile.
    exec env JAVA_HOME="${java%/bin/java}" MAVEN_OPTS="$options" mvn -B -T 4 "$@"
)
