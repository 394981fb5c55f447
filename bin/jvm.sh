# shellcheck shell=sh
# How the JVM is started. Sourced by the launcher of a checkout and by the launcher of a release.

# In the plain C locale Java neither finds a file nor prints a word that is not ASCII.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX)
    # Not every version of macOS has the locale C.UTF-8.
    if [ -d /System/Library/CoreServices ]; then LC_ALL=en_US.UTF-8; else LC_ALL=C.UTF-8; fi
    export LC_ALL
    ;;
esac

# With shared performance counters the JVM leaves a working folder that it may not list.
jvm_flags='--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED'
[ -r . ] || jvm_flags="$jvm_flags -XX:+PerfDisableSharedMem"

# A node that is out of memory would live on and not answer, so it ends, and its supervisor starts
# it again. What survives one collection stays long: not copying it again shortens the pauses.
# After five minutes without a collection a node gives back the heap that it does not use.
node_flags='-XX:+ExitOnOutOfMemoryError -XX:MaxTenuringThreshold=1 -XX:G1PeriodicGCInterval=300000'
# The JVM's own messages, such as why it ends, go to the log. A service discards standard output.
node_flags="$node_flags -XX:+DisplayVMOutputToStderr"
# Each thread would otherwise keep a native buffer as large as the largest file that it wrote.
node_flags="$node_flags -Djdk.nio.maxCachedBufferSize=1048576"
# Only on Linux can the JVM give back the C library's free memory.
[ ! -d /proc/self ] || node_flags="$node_flags -XX:TrimNativeHeapInterval=60000"

# A long computation needs throughput, and no short pauses. The JVM refuses two collectors, so
# these flags give way to those of the user.
batch_flags=
[ -n "${HOTLINE_JAVA_OPTIONS:-}" ] || batch_flags='-XX:+UseSerialGC -Xmn256m'

# JDK 25 stores machine code in the start cache and uses it without checking the processor
# (JDK-8388703). After a move to an older processor, every start could end with SIGILL.
cache_flags='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching'

# The cache also lists the methods that the training run compiled. A node compiles those cheaply,
# and optimises one only after 2,500 times the usual number of calls. Optimising every warm method
# would take almost half of a new node's processor time.
cache_flags="$cache_flags -XX:Tier2ProfileDelayFactor=2500"
training_flags='-XX:TieredStopAtLevel=2 -XX:Tier0InvokeNotifyFreqLog=4 -XX:Tier3InvocationThreshold=20'

# make_start_cache JAVA JAR CACHE
# The JVM learns what to load. Without the cache everything works, but starts more slowly.
make_start_cache() {
  # shellcheck disable=SC2086 # a list of words
  if "$1" $jvm_flags $cache_flags $training_flags -XX:AOTCacheOutput="$3.$$" -jar "$2" rehearse && [ -f "$3.$$" ]; then
    mv -f "$3.$$" "$3"
  else
    rm -f "$3.$$" "$3.$$.config"
    return 1
  fi
}

# exec_hotline JAVA JAR CACHE ARGUMENT...
exec_hotline() {
  java=$1 jar=$2 cache=$3
  shift 3
  # A short command starts fastest without the optimising compiler.
  case "${1:-} ${2:-} ${3:-}" in
    up\ * | trial\ * | witness\ * | "host machine up") kind=$node_flags ;;
    replay\ * | decode\ * | separation\ * | "record verify "*) kind=-XX:MaxRAMPercentage=75 ;;
    # Several simulated worlds occupy all cores. Optimising pays only after the first seeds.
    "simulate --only"*) kind="$batch_flags -XX:TieredStopAtLevel=1" ;;
    simulate\ *) kind=$batch_flags ;;
    *) kind=-XX:TieredStopAtLevel=1 ;;
  esac
  set -- -jar "$jar" "$@"
  # shellcheck disable=SC2086 # a list of words
  [ ! -f "$cache" ] || set -- $cache_flags -XX:AOTCache="$cache" '-Xlog:aot*=off' '-Xlog:cds*=off' "$@"
  # shellcheck disable=SC2086 # lists of words
  exec "$java" $kind $jvm_flags ${HOTLINE_JAVA_OPTIONS:-} "$@"
}
