# Sourced in the root of the repository by commands here and in benchmarks. Sets build to no if --no-build is among the options, and args to the others.
. deploy/maven.sh
build=yes
args=()
for arg in "$@"; do
    if [ "$arg" = --no-build ]; then build=no; else args+=("$arg"); fi
done

# Ends the command in a sentence unless all of $2 ... are there, which the Maven options $1 build.
need_built() {
    local made
    for made in "${@:2}"; do
        [ -e "$made" ] && continue
        echo "Nothing is built yet ($made is missing): omit --no-build, or run \`mvn -DskipTests $1 package\`." >&2
        exit 1
    done
}

# Builds the module $1 and what it stands on, quietly; further arguments are Maven's.
build_module() {
    echo "Building $1 ..." >&2
    # Even a quiet Maven writes to the terminal; standard output is the command's own.
    maven -q -ntp -DskipTests '-P!archive' "${@:2}" -pl "$1" -am package >&2
}

# Builds what the commands in benchmarks run, both servers included.
build_benchmarks() {
    if [ $build = yes ]; then
        build_module benchmarks -Pbenchmarks -Daot.skip=false
    else
        need_built '-Pbenchmarks -pl benchmarks -am' benchmarks/target/{classes/io,libs} {deploy/target/odradek,benchmarks/apache-kafka/target}/libs
    fi
}
