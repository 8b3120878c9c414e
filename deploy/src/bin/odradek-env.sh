# Sourced by every script here: finds the distribution, a Java 25 and the class path. Starts no process where it can do without one: each
# takes as long as a tenth of a JVM's start. The scripts must also run with bash 3.2 and BSD tools: see docs/reference/platforms.md.

ODRADEK_JAVA_MIN=25

# The directory above this file's, wherever links to it or to its folder are, and whatever CDPATH offers.
odradek_home() {
  local self=${BASH_SOURCE[0]}
  [ ! -L "$self" ] || self=$(readlink -f "$self")
  CDPATH='' cd -P -- "${self%/*}/.." && pwd -P
}
ODRADEK_HOME=$(odradek_home)

die() { echo "$*" >&2; exit 1; }

# The value of key $2 in the properties file $1, as far as a line has it. In a UTF-8 locale, BSD sed fails on a Latin-1 file.
property() {
  LC_ALL=C sed -n "s/^[[:space:]]*${2//./\\.}[[:space:]]*[=:][[:space:]]*//p" "$1" | LC_ALL=C sed 's/[[:space:]]*$//' | tail -n 1
}

# file_status GNU-FORMAT BSD-FORMAT FILE...: runs whichever stat is installed.
file_status() { stat -c "$1" -- "${@:3}" 2> /dev/null || stat -f "$2" -- "${@:3}"; } # has a fallback

# Sets the modification time of file $2 to $1 seconds after the epoch.
set_file_time() { touch -d "@$1" "$2" 2> /dev/null || TZ=UTC0 touch -t "$(date -u -r "$1" +%Y%m%d%H%M.%S)" "$2"; } # has a fallback

new_enough() {
  local line major=
  [ -x "$1/bin/java" ] && [ -x "$1/bin/${needed_tool:-java}" ] || return 1
  if [ -r "$1/release" ]; then
    while read -r line; do
      if [[ $line =~ ^JAVA_VERSION=\"([0-9]+) ]]; then major=${BASH_REMATCH[1]}; fi
    done < "$1/release"
  fi
  if [ -z "$major" ]; then
    major=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p' | head -n 1)
  fi
  [ -n "$major" ] && [ "$major" -ge "$ODRADEK_JAVA_MIN" ]
}

# Prints the java command to use: JAVA_HOME, else the one on the PATH, else any on this machine, if it is new enough.
# With $1=javac it must be part of a JDK.
find_java() {
  local home on_path candidate needed_tool=${1:-java} java_home=/usr/libexec/java_home
  if [ -n "${JAVA_HOME:-}" ] && new_enough "$JAVA_HOME"; then
    echo "$JAVA_HOME/bin/java"; return
  fi
  on_path=$(command -v java || true)
  if [ -n "$on_path" ]; then
    on_path=$(readlink -f "$on_path")
    home=${on_path%/bin/java}
    # On macOS, /usr/bin/java is a stub that exists without any JDK, and /usr must not become JAVA_HOME.
    if { [ -r "$home/release" ] || [ ! -x $java_home ]; } && new_enough "$home"; then echo "$on_path"; return; fi
  fi
  for candidate in ${!JAVA_HOME*} ${!JDK*} ${!JRE*}; do
    if [[ $candidate =~ ^(JAVA_HOME|JDK|JRE)_?(2[5-9]|[3-9][0-9]) ]] && new_enough "${!candidate}"; then echo "${!candidate}/bin/java"; return; fi
  done
  if [ -x $java_home ] && home=$($java_home -v "$ODRADEK_JAVA_MIN+" 2> /dev/null) && new_enough "$home"; then
    echo "$home/bin/java"; return
  fi
  for candidate in /usr/lib/jvm/* /opt/java/* /opt/jdk* /opt/*jdk* /opt/*jre* /usr/java/* /usr/local/lib/jvm/* \
      "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* "${HOME:-}"/.local/share/mise/installs/java/* \
      /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
      {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if [ -d "$candidate" ] && new_enough "$candidate"; then echo "$candidate/bin/java"; return; fi
  done
  die "Odradek needs Java $ODRADEK_JAVA_MIN or newer and found none (searched JAVA_HOME, the PATH, /usr/lib/jvm, /opt, ~/.sdkman, ~/.jdks, /Library/Java and Homebrew). Install one, or set JAVA_HOME to it."
}

# Whether the jar $1 came with the distribution, and was not added to libs. The caller has a local variable shipped.
is_shipped() {
  if [[ -z $shipped && -r $ODRADEK_HOME/libs/distribution.jars ]]; then shipped=:$(< "$ODRADEK_HOME/libs/distribution.jars"):; fi
  [[ -z $shipped || $shipped == */"${1##*/}":* ]]
}

# The jars of a node: all but those that only the commands use. Jars alone and always in one order, as the AOT cache asks. Jars that were added
# to libs come last, so that a plug-in's libraries cannot shadow the node's.
server_class_path() {
  local LC_ALL=C jar path='' added='' shipped=''
  for jar in "$ODRADEK_HOME"/libs/*.jar; do
    case ${jar##*/} in
      kafka-clients-*|odradek-client-*|picocli-*|slf4j-simple-*|odradek-tools-*|odradek-http-console-*|odradek-broker-plugins-*|log4j-layout-template-json-*|connect-file-*) ;;
      jackson-*) is_shipped "$jar" || added=$added:$jar ;;
      *) if is_shipped "$jar"; then path=$path:$jar; else added=$added:$jar; fi ;;
    esac
  done
  path=$path$added
  echo "${path#:}${CLASSPATH:+:$CLASSPATH}"
}

# The jars of the commands: few, because a command lives for a second. As for a node, a plug-in's copies come last.
tools_class_path() {
  local LC_ALL=C jar path='' added='' shipped=''
  for jar in "$ODRADEK_HOME"/libs/*.jar; do
    case ${jar##*/} in
      odradek-tools-*|odradek-client-*|odradek-common-*|odradek-config-*|odradek-log-storage-*|odradek-wire-*|kafka-clients-*|picocli-*|caffeine-*|commons-*|re2j-*|HdrHistogram-*|slf4j-api-*|slf4j-simple-*|zstd-jni-*|lz4-java-*|snappy-java-*|aircompressor-*)
        if is_shipped "$jar"; then path=$path:$jar; else added=$added:$jar; fi ;;
      jackson-*) if is_shipped "$jar"; then path=$path:$jar; fi ;;
    esac
  done
  path=$path$added
  echo "${path#:}${CLASSPATH:+:$CLASSPATH}"
}

# Two collectors are an error, and the options that people bring may choose one.
case "${KAFKA_HEAP_OPTS:-} ${KAFKA_GC_LOG_OPTS:-} ${KAFKA_JMX_OPTS:-} ${KAFKA_OPTS:-} ${JAVA_TOOL_OPTIONS:-}" in
  *-XX:+Use*GC*) collector= ;;
  *) collector=-XX:+UseSerialGC ;;
esac

# Sets REPLY to the KiB of memory of the machine, or to the lowest limit of this process's cgroup and its ancestors; 0 if it is unknown.
# $1 is the directory that contains proc and sys.
available_memory() {
  local name kib controllers path mount file bytes
  REPLY=0
  if ! { read -r name kib _ < "$1/proc/meminfo"; } 2> /dev/null; then # has a fallback
    # The names on macOS and on BSD.
    if bytes=$(sysctl -n hw.memsize 2> /dev/null || sysctl -n hw.physmem 2> /dev/null) && [[ $bytes =~ ^[0-9]{1,18}$ ]]; then REPLY=$((bytes >> 10)); fi
    return 0
  fi
  [[ $name == MemTotal: && $kib =~ ^[0-9]+$ ]] || return 0
  if [ ! -r "$1/proc/self/cgroup" ]; then REPLY=$kib; return 0; fi # has a fallback
  while IFS=: read -r _ controllers path; do
    case ,$controllers, in
      ,,) mount=$1/sys/fs/cgroup file=memory.max ;;
      *,memory,*) mount=$1/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    # A container may see the host's path, while its own cgroup is at the root of the mount.
    path+=/
    while [[ $path == */* ]]; do
      path=${path%/*}
      if { read -r bytes < "$mount$path/$file"; } 2> /dev/null && [[ $bytes =~ ^[0-9]{1,18}$ ]] && [ $((bytes >> 10)) -lt "$kib" ]; then
        kib=$((bytes >> 10))
      fi
    done
  done < "$1/proc/self/cgroup" # has a fallback
  REPLY=$kib
}

# Sets REPLY to a node's default -Xmx; $1 as above. It is never below the 1 GiB of earlier releases, because stored state must still fit.
default_heap() {
  available_memory "$1"
  if [ "$REPLY" -ge $((30 << 20)) ]; then REPLY=4g; elif [ "$REPLY" -ge $((5 << 20)) ]; then REPLY=2g; else REPLY=1g; fi
}

# Whether the JDK's defaults (a password and TLS) apply to JMX in Java $1. Apache Kafka's scripts leave them on whenever KAFKA_JMX_OPTS is
# set. Here they stay on unless that variable has no security setting and the JDK has no password file, where the JVM would not start.
jmx_is_secured() {
  local settings='jmxremote\.(authenticate|password|access|login|ssl|registry\.ssl)|management\.config\.file|javax\.net\.ssl|VMOptionsFile|[[:space:]]@'
  [ -n "${KAFKA_JMX_OPTS:-}" ] && [[ " $KAFKA_JMX_OPTS" =~ $settings || -e ${1%/bin/java}/conf/management/jmxremote.password ]]
}

# The JVM options that are set outside KAFKA_JMX_OPTS.
other_jvm_options() {
  REPLY="${KAFKA_OPTS:-} ${EXTRA_ARGS:-} ${KAFKA_HEAP_OPTS:-} ${KAFKA_JVM_PERFORMANCE_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
}

# The options that open JMX_PORT in Java $1; KAFKA_JMX_OPTS must follow them. Kubernetes gives an address to JMX_PORT where a Service is called jmx.
jmx_options() {
  [[ ${JMX_PORT:-} =~ ^[0-9]+$ ]] || return 0
  local jmx=-Dcom.sun.management.jmxremote
  echo "$jmx $jmx.port=$JMX_PORT $jmx.rmi.port=$JMX_PORT"
  if jmx_is_secured "$1"; then return; fi
  other_jvm_options
  [[ $REPLY =~ jmxremote\.(authenticate|password|access|login)|management\.config\.file ]] || echo "$jmx.authenticate=false"
  [[ $REPLY =~ jmxremote\.(ssl|registry\.ssl)|management\.config\.file ]] || echo "$jmx.ssl=false"
}

# The system properties in EXTRA_ARGS, by which Apache Kafka's start scripts are often given a JAAS file.
extra_properties() {
  local word
  for word in ${EXTRA_ARGS:-}; do
    if [[ $word == -D* ]]; then echo "$word"; fi
  done
}

# A port for JMX loads this module, and an ahead-of-time cache serves only the modules it was made with. So a node always has it,
# if its Java $1 does.
management_module() {
  local release=${1%/bin/java}/release
  if [ -r "$release" ] && [[ $(< "$release") == *jdk.management.agent* ]]; then echo --add-modules=jdk.management.agent; fi
}

# Whether this shell, and a JVM after it, reads names as UTF-8.
reads_utf8() { local letter=$'\xc3\xbc'; [ ${#letter} = 1 ]; }

# Whatever language systemd hands to its services: the system's messages in English, for those who look them up, and file names in UTF-8.
speak_english() {
  local locale names=${LC_ALL:-${LC_CTYPE:-${LANG:-}}}
  case $names in
    ''|C|POSIX|*[Uu][Tt][Ff]*8*)
      for locale in C.UTF-8 en_US.UTF-8; do
        LC_ALL=C # A locale that is not installed leaves the previous one in effect.
        { export LC_ALL=$locale; } 2> /dev/null # Bash warns of one that this system does not have.
        if reads_utf8; then return; fi
      done ;;
  esac
  # A system without these, or with an encoding of its own for names.
  unset LC_ALL
  { export LC_CTYPE=$names LC_MESSAGES=C; } 2> /dev/null
}

usable_folder() { { [ -d "$1" ] || mkdir -p "$1"; } 2> /dev/null && [ -w "$1" ]; }

# Fills logs: where a $1 (node or worker) keeps its own log.
find_logs() {
  logs=${LOG_DIR:-$ODRADEK_HOME/logs}
  if usable_folder "$logs"; then return; fi
  # The distribution may be somebody else's.
  local own=${XDG_STATE_HOME:-${HOME:-/nonexistent}/.local/state}/odradek
  if [ -n "${LOG_DIR:-}" ] || ! usable_folder "$own"; then
    die "Cannot create or write the $1's log directory $logs; set LOG_DIR to a writable directory."
  fi
  echo "Writing the $1's log to $own because $logs is not writable; set LOG_DIR to choose another directory." >&2
  logs=$own
}

# Fills log_options and log_jars: what a node's log is configured by, or with $1=tools- a command's, and what it takes to read that. A
# configuration that somebody brought is named in KAFKA_LOG4J_OPTS, or lies in config/ under one of the names that Apache Kafka's had. $2 is
# the file that serves otherwise, if any. $3 begins the names of the jars that read the one and are not on the class path for the other.
find_log_configuration() {
  local name jar
  # Options are lists of words.
  # shellcheck disable=SC2206
  log_options=(${KAFKA_LOG4J_OPTS:-}) log_jars=
  if ! [[ " ${KAFKA_LOG4J_OPTS:-} ${KAFKA_OPTS:-}" =~ ' '-Dlog4j2?\.configuration(File)?= ]]; then
    for name in "$1"log4j2.yaml "$1"log4j2.properties "$1"log4j.properties ''; do
      if [ -n "$name" ] && [ -e "$ODRADEK_HOME/config/$name" ]; then break; fi
    done
    if [ -z "$name" ]; then
      if [ -n "$2" ]; then log_options+=("-Dlog4j2.configurationFile=$2"); fi
      return
    fi
    log_options+=("-Dlog4j2.configurationFile=$ODRADEK_HOME/config/$name")
  fi
  log_options+=(-Dlog4j2.configurationFactory=io.odradek.tools.log4j.BroughtConfiguration "-Dodradek.log4j.built.in=$2"
    -Dslf4j.provider=org.apache.logging.slf4j.SLF4JServiceProvider -Dslf4j.internal.verbosity=WARN)
  for jar in "$ODRADEK_HOME"/libs/"$3"-*.jar "$ODRADEK_HOME"/libs/connect/{log4j-1.2-api,jackson-{annotations,core,databind,dataformat-yaml},snakeyaml}-*.jar; do
    log_jars+=:$jar
  done
}

# Runs the command with main class $1 in place of this script.
run_tool() {
  local java aot_options log_options log_jars; java=$(find_java) || exit 1
  # The metadata log and backups are read and written with the controller's own code.
  case "$*" in *.DumpLogCommand\ *--cluster-metadata-decoder* | *io.odradek.tools.storage.StorageCommand\ *)
    local jar
    for jar in "$ODRADEK_HOME"/libs/{odradek-controller,odradek-raft,protobuf-java,pcollections}-*.jar; do CLASSPATH=$jar${CLASSPATH:+:$CLASSPATH}; done
    KAFKA_OPTS="--sun-misc-unsafe-memory-access=allow ${KAFKA_OPTS:-}" ;;
  *.ProvisionCommand\ *)
    local jar shipped=''
    for jar in "$ODRADEK_HOME"/libs/bc{pkix,prov,util}-*.jar; do
      if is_shipped "$jar"; then CLASSPATH=$jar${CLASSPATH:+:$CLASSPATH}; fi
    done ;;
  esac
  find_aot tools
  find_log_configuration tools- '' log4j
  speak_english
  # Beside a node, in its container, the port is the node's.
  if [ -n "${JMX_PORT:-}" ] && (: < "/dev/tcp/127.0.0.1/$JMX_PORT") 2> /dev/null; then unset JMX_PORT; fi
  # Without a port of the command's own, KAFKA_JMX_OPTS may name the node's.
  local jmx=
  if [[ ${JMX_PORT:-} =~ ^[0-9]+$ ]]; then jmx="$(jmx_options "$java") ${KAFKA_JMX_OPTS:-}"; fi
  # The client library's threads log an OutOfMemoryError and die, and the command would wait for them. A user's own class runs unchanged.
  local on_oom=()
  case " $*" in *' io.odradek.tools.'*)
    on_oom=(-XX:+ExitOnOutOfMemoryError -XX:+DisplayVMOutputToStderr
      "-XX:OnOutOfMemoryError=echo 'This command is exiting because its heap is exhausted: raise -Xmx in KAFKA_HEAP_OPTS, or set security.protocol if the port uses TLS.' >&2") ;;
  esac
  # Options are lists of words.
  # shellcheck disable=SC2046,SC2086
  exec "$java" ${on_oom[@]+"${on_oom[@]}"} ${KAFKA_HEAP_OPTS:--Xmx256m} ${KAFKA_JVM_PERFORMANCE_OPTS:-$collector -XX:+UseCompactObjectHeaders -XX:-UsePerfData} \
    -XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED ${aot_options[@]+"${aot_options[@]}"} $jmx \
    -Dodradek.home="$ODRADEK_HOME" -Dkafka.logs.dir="${LOG_DIR:-$ODRADEK_HOME/logs}" ${log_options[@]+"${log_options[@]}"} ${KAFKA_OPTS:-} -cp "$(tools_class_path)$log_jars" "$@"
}

# Names, sizes and times of the jars: odradek-train-aot.sh notes what it made its caches from. Call it in a subshell.
jar_marks() { cd "$ODRADEK_HOME/libs" && file_status '%n %s %Y' '%N %z %m' *.jar; }
# What tells our jars from those of another build. The same.
jar_sums() { cd "$ODRADEK_HOME/libs" && exec cksum odradek-*.jar; }

# Fills aot_options for the cache $1 (server or tools) that odradek-train-aot.sh made, if it did, and from these jars. A Java it does
# not fit ignores it.
find_aot() {
  local cache=$ODRADEK_HOME/libs/$1.aot marks=$ODRADEK_HOME/libs/aot.jars noted found
  aot_options=()
  if ! [ -r "$cache" ] || ! [ -r "$marks" ]; then return; fi
  noted=$(< "$marks")
  # The first form is jar_marks on Linux, with one process fewer.
  found=$(cd "$ODRADEK_HOME/libs" && exec stat -c '%n %s %Y' -- *.jar 2> /dev/null) || found=$(jar_marks 2> /dev/null) || return 0 # has a fallback
  if [ "$found" = "$noted" ] || restore_times "$noted" "$found" "$1"; then
    aot_options=("-XX:AOTCache=$cache" '-Xlog:aot*=off' '-Xlog:cds*=off')
  fi
}

# A copy may have lost the times of its files (cp -r), by which the JVM, too, knows the jars of a cache. Whether the jars that are marked $2
# are nevertheless those of $1, and have their times again. For a server ($3) it is told what is in the way.
restore_times() {
  local name time sums=$ODRADEK_HOME/libs/aot.sums
  if ! [ -r "$sums" ] || [ "$(cut -d ' ' -f 1,2 <<< "$1")" != "$(cut -d ' ' -f 1,2 <<< "$2")" ] || [ "$(jar_sums)" != "$(< "$sums")" ]; then
    return 1
  fi
  while read -r name _ time; do
    if ! set_file_time "$time" "$ODRADEK_HOME/libs/$name" 2> /dev/null; then
      [ "$3" != server ] || echo "Starting without the AOT cache, which is slower: copying changed the jars' modification times. Run $ODRADEK_HOME/bin/kafka-storage.sh random-uuid once as $(file_status %U %Su "$ODRADEK_HOME/libs/$name"), the owner of the jars." >&2
      return 1
    fi
  done <<< "$1"
}
