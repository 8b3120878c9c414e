# Sourced in the root of the repository by chaos and client-matrix/run, which start the distribution's nodes. Builds it if a source is newer than what was
# made of it, reads the options as options.sh does, and knows find_java.
. integration-tests/options.sh
dist=deploy/target/odradek
classes=integration-tests/target/classes
if [ $build = no ]; then
    need_built '-pl integration-tests -am' $classes/io/odradek/it $dist/libs
elif [ ! -d $classes/io/odradek/it ] || [ ! -d $dist/libs ] \
    || [ -n "$(find {.,broker,controller,tools}/*/{pom.xml,src/main} wire/generator/src deploy -path '*/target' -prune -o -type f -newer $classes -print -quit)" ]; then
    build_module integration-tests
    touch $classes
fi
. $dist/bin/odradek-env.sh
