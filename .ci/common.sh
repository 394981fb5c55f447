# shellcheck shell=sh
# The steps that the scripts in .ci share. They source this file from the project's root.

JAVA_HOME=$(bin/find-jdk)
MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -Xmx2g -Xms1g ${MAVEN_OPTS:-}"
export JAVA_HOME MAVEN_OPTS

missing=

# require COMMAND PACKAGE...: notes the Debian packages to install if the command is missing.
require() {
  command -v "$1" >/dev/null || { shift && missing="$missing $*"; }
}

require "${CHROMIUM:-chromium}" chromium
require "${FIREFOX:-firefox-esr}" firefox-esr
require pulseaudio pulseaudio
require certutil libnss3-tools
require go golang
require cc gcc libc6-dev
require strip binutils
require ssh-agent openssh-client
require ip iproute2
require gdal_translate gdal-bin
require soffice libreoffice-calc-nogui
require pgrep procps
require opusinfo opus-tools
require prometheus-alertmanager prometheus-alertmanager
require /usr/sbin/nginx nginx
require caddy caddy
require node nodejs
require npm npm
require gpg gpg
require gpg-agent gpg-agent
"${PYTHON:-/usr/bin/python3}" -c 'import openpyxl' 2>/dev/null || missing="$missing python3-openpyxl"
"${PYTHON:-/usr/bin/python3}" -c 'import aiosmtpd' 2>/dev/null || missing="$missing python3-aiosmtpd"
"${PYTHON:-/usr/bin/python3}" -c 'import cbor2' 2>/dev/null || missing="$missing python3-cbor2"
"${PYTHON:-/usr/bin/python3}" -c 'import cryptography' 2>/dev/null || missing="$missing python3-cryptography"
for tool in curl git jq unzip zip; do
  require $tool $tool
done

require openssl openssl
"${PYTHON:-/usr/bin/python3}" -c 'import ensurepip' 2>/dev/null || missing="$missing python3-venv"

# install_from_pypi PROGRAM REQUIREMENT...: gives a missing program a Python environment of its own.
install_from_pypi() {
  [ ! -x "$1" ] || return 0
  echo "ci: installing ${1##*/}"
  environment=${1%/bin/*}
  shift
  "${PYTHON:-/usr/bin/python3}" -m venv "$environment"
  "$environment/bin/pip" install -q "$@"
}

# TakyTest uses the TAK server taky, and CddlSchemaTest the CDDL validator zcbor.
TAKY_BIN=${XDG_CACHE_HOME:-$HOME/.cache}/hotline-ci/taky-0.10/bin
ZCBOR_BIN=${XDG_CACHE_HOME:-$HOME/.cache}/hotline-ci/zcbor-0.9.1/bin
export TAKY_BIN ZCBOR_BIN
install_taky() { install_from_pypi "$TAKY_BIN/taky" taky==0.10 'setuptools<81'; }
install_zcbor() { install_from_pypi "$ZCBOR_BIN/zcbor" zcbor==0.9.1 cbor2==5.6.5; }

install_missing() {
  [ -n "$missing" ] || return 0
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    echo "ci: install these Debian packages or their equivalents, and run again:$missing" >&2
    exit 1
  fi
  echo "ci: installing$missing"
  apt-get update -qq
  # shellcheck disable=SC2086 # a list of words
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $missing >/dev/null
  # The tests start their own servers, so a service that was installed for them must not run.
  for package in $missing; do
    case $package in
      prometheus-alertmanager | nginx | caddy)
        systemctl disable --now "$package" >/dev/null 2>&1 || service "$package" stop >/dev/null 2>&1 || true
        ;;
    esac
  done
}

# build MAVEN-ARGUMENT...: builds the jars and all tests, and writes the class paths for run_suite.
build() {
  mvn -B package -Pfull -DskipTests "$@"
}

# run_suite MODULES JAVA-OPTION...: runs the tests of built modules (package hotline.testkit.runner).
run_suite() {
  tested=$1
  shift
  # shellcheck disable=SC2086 # a list of words
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@" \
    -cp "testkit/target/classes:$(cat testkit/target/test-classpath)" hotline.testkit.runner.SuiteRunner $tested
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

# Prints the number that selects the gate's seeds: the day of the latest commit, counted from 1970.
default_rotation() {
  seconds=$([ -e .git ] && git log -1 --format=%ct 2>/dev/null) || seconds=0
  echo $((seconds / 86400))
}
