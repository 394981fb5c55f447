# shellcheck shell=sh
# The steps that the scripts in .ci share. They source this file from the project's root.

JAVA_HOME=$(bin/find-jdk)
MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Xmx2g -Xms1g ${MAVEN_OPTS:-}"
export JAVA_HOME MAVEN_OPTS

# TakyTest uses the TAK server taky, and CddlSchemaTest the CDDL validator zcbor.
TAKY_BIN=${XDG_CACHE_HOME:-$HOME/.cache}/hotline-ci/taky-0.10/bin
ZCBOR_BIN=${XDG_CACHE_HOME:-$HOME/.cache}/hotline-ci/zcbor-0.9.1/bin
export TAKY_BIN ZCBOR_BIN

# The summary counts the reports of tests that are written from now on.
started=$(date -u +%Y-%m-%dT%H:%M:%SZ)
status=0

# build MAVEN-ARGUMENT...: builds the jars and all tests.
build() {
  mvn -B package -Pfull -DskipTests "$@"
}

# run_stage STAGE MAVEN-ARGUMENT...: runs a stage of a suite. A failure sets $status, and ends nothing.
run_stage() {
  stage=$1
  shift
  echo "ci: running the $stage tests"
  # Jazzer only replays its stored inputs. Its hooks would slow all other tests threefold.
  mvn -B -q -T1 --fail-at-end package -Pfull -Dcompiled -Denforcer.skip -Dmaven.test.failure.ignore \
    -Dhotline.stage="$stage" -Dtest.reports="$stage" -Djazzer.hooks=false -Dsurefire.timeout=10800 "$@" ||
    status=1
}

# run_suite SUITE MAVEN-ARGUMENT...: runs the simulated tests on all cores, and then the others one at a time.
run_suite() {
  suite=$1
  shift
  # Less inlining makes the optimising compiler cheaper, which matters when all cores are busy.
  run_stage simulated -Dhotline.suite="$suite" -Dtest.forks=1C "$@" \
    -Dtest.jit='-XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5 -XX:LoopOptsCount=5'
  run_stage real-time -Dhotline.suite="$suite" -Dtest.forks=1 "$@"
}

# finish [whole]: prints the summary of all tests, and exits with the verdict.
finish() {
  "$JAVA_HOME/bin/java" -cp testkit/target/classes hotline.testkit.TestSummary "$started" "$@" || status=1
  exit $status
}

refuse() {
  echo "ci: $1" >&2
  exit 2
}

# modules_of PART: prints the modules that can contain tests of a part, or refuses the part.
modules_of() {
  for module in $(bin/modules); do
    case $1 in
      "" | *[!A-Za-z0-9]*) false ;;
      "${module##*/}") true ;;
      jdk17 | release) [ "$module" = testkit ] ;;
      browser) grep -rqs '^@InBrowser' "$module/src" ;;
      *Test) find "$module/src" -name "$1.java" | grep -q . ;;
      *) find "$module/src" -path "*/java/hotline/$1" ! -path '*/src/main/*' | grep -q . ;;
    esac && echo "$module"
  done | grep . ||
    refuse "$1 is not a part of the suites. Name a test class, or one of these: $(
      bin/modules | sed 's|.*/||' | tr '\n' ' ')browser jdk17 release"
}

# select_parts PART...: sets $selection to the arguments with which Maven runs only these parts.
select_parts() {
  modules=
  for part; do
    modules=$(echo "$modules" && modules_of "$part")
  done
  selection=
  [ $# = 0 ] || selection="-Dhotline.parts=$(echo "$@" | tr ' ' ,) -am -pl $(echo "$modules" | grep . | tr '\n' ,)testkit"
}
