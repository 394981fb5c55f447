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

# step NAME COMMAND...: runs a command, and appends its start and its duration to the times of the run.
step() (
  name=$1 start=$(date -u +%Y-%m-%dT%H:%M:%SZ) start_s=$(date +%s) result=0
  shift
  echo "ci: $name"
  "$@" || result=$?
  mkdir -p target
  printf '%s\t%s\t%s\n' "$start" $(($(date +%s) - start_s)) "$name" >>target/steps.tsv
  exit $result
)

# build MAVEN-ARGUMENT...: builds the jars and all tests.
build() {
  mvn -B package -Pfull -DskipTests "$@"
}

# modules_with PATTERN: prints the modules in which a line of a test matches a regular expression.
modules_with() {
  for module in $(bin/modules); do
    ! grep -rqsE --include='*.java' --exclude-dir=main "$1" "$module/src" || echo "$module"
  done
}

# run_tests NAME MODULES MAVEN-ARGUMENT...: runs tests of the built modules. The profile "no-tests"
# starts no JVM for the other modules, which Maven must still visit to resolve the class paths.
run_tests() {
  name=$1
  for module in $(bin/modules); do
    rm -f "$module/target/has-$name-tests"
  done
  for module in $2; do
    [ ! -d "$module/target" ] || touch "$module/target/has-$name-tests"
  done
  shift 2
  # Jazzer only replays its stored inputs. Its hooks would slow all other tests threefold.
  # Surefire deletes its tempDir when it ends, so steps that run at the same time must not share it.
  step "$name tests" nice -n "${niceness:-0}" mvn -B -q -T1 --fail-at-end -Pfull -Dcompiled -Denforcer.skip \
    -Dexec.skip -Dmaven.resources.skip -Dmaven.test.failure.ignore -Dhotline.step="$name" -Dtest.reports="$name" \
    -DtempDir="surefire-$name" -Djazzer.hooks=false -Dsurefire.timeout=10800 "$@"
}

# run_simulated NAME MODULES MAVEN-ARGUMENT...: runs the simulated tests on all cores.
run_simulated() {
  # Less inlining makes the optimising compiler cheaper, which matters when all cores are busy.
  run_tests "$@" -Dhotline.stage=simulated -Dtest.forks=1C \
    -Dtest.jit='-XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5 -XX:LoopOptsCount=5'
}

# run_real_time MAVEN-ARGUMENT...: runs the real-time tests, one at a time.
run_real_time() {
  run_tests real-time "$(modules_with '^ *@(RealTime|InBrowser)')" package -Dhotline.stage=real-time -Dtest.forks=1 "$@"
}

# run_suite SUITE MAVEN-ARGUMENT...: runs both stages of a suite. A failure sets $status, and ends nothing.
run_suite() {
  suite=$1
  shift
  run_simulated simulated "$(bin/modules)" package -Dhotline.suite="$suite" "$@" || status=1
  run_real_time -Dhotline.suite="$suite" "$@" || status=1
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
