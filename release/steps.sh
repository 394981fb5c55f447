# shellcheck shell=bash
# The steps of a release. No time, user, path or order of files of the build gets into a result.
set -euo pipefail
shopt -s inherit_errexit
umask 022
export LC_ALL=C.UTF-8 TZ=UTC

fail() {
  echo "release: $*" >&2
  exit 1
}

need() {
  local tool
  for tool; do
    command -v "$tool" >/dev/null || fail "$tool is missing: docs/internals/release.md says what to install"
  done
}

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
JAVA_HOME=$("$project/bin/find-jdk")
commit=$("$project/bin/source-commit")
timestamp=$(sed -n 's/.*<project.build.outputTimestamp>\(.*\)<.*/\1/p' "$project/pom.xml")
SOURCE_DATE_EPOCH=$(date -d "$timestamp" +%s)
export JAVA_HOME SOURCE_DATE_EPOCH

# The processor as Debian and OCI name it, and as the native libraries in jars do.
case $(uname -sm) in
  "Linux x86_64") arch=amd64 native_arch=x86_64 ;;
  "Linux aarch64") arch=arm64 native_arch='aarch_?64' ;;
  *) fail "a release is built on Linux, on amd64 or arm64" ;;
esac

unpacked_bytes_max=125000000

# Logback needs java.naming, Netty jdk.unsupported, the language files jdk.zipfs.
# jdk.jcmd and jdk.jfr let an administrator look into a running node.
modules=java.logging,java.naming,java.net.http,java.sql,java.xml,jdk.management,jdk.net
modules+=,jdk.unsupported,jdk.zipfs,jdk.charsets,jdk.jcmd,jdk.jfr

# maven FOLDER ARGUMENT...
maven() (
  cd "$1"
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" mvn -B "${@:2}" >maven.log 2>&1 ||
    fail "Maven failed: $(tail -n 30 maven.log)"
)

# build_release WORK OUT [CLASSES]: builds all files of a release in OUT. The jars remain in WORK/source.
# CLASSES is a tar file of classes, which are used instead of compiling the sources.
build_release() {
  local deleted
  # Maven would silently leave out a resource that is missing. Without Git, there is no list of them.
  deleted=$(git -C "$project" ls-files --deleted -- '*/src/main/*' docs spec 2>/dev/null || true)
  [ -z "$deleted" ] || fail "these files are missing; restore them, or remove them with git rm: $deleted"
  # A copy is built, so that no file of an earlier build and no local file mode gets into a jar.
  copy_sources "$1/source"
  if [ -n "${3:-}" ]; then
    tar -xf "$3" -C "$1/source"
    build_jars "$1/source" -Dmaven.main.skip
  else
    build_jars "$1/source"
  fi
  pack "$1/source/app/target" "$1/pack" "$1/unchecked"
  rehearse "$1"/pack/hotline-* "$1/rehearsal.log"
  mkdir -p "$2"
  mv "$1"/unchecked/* "$2"
}

# copy_sources TO
copy_sources() {
  mkdir "$1"
  (cd "$project" &&
    bin/modules | sed 's|.*|&/pom.xml &/src/main|' |
    xargs cp -r --parents --no-preserve=mode -t "$1" .mvn bin pom.xml docs/images)
  echo "$commit" >"$1/.mvn/commit"
}

# build_jars SOURCES [MAVEN-ARGUMENT...]
build_jars() {
  maven "$1" -Plauncher,inventory -pl app -am package -Dmaven.test.skip -Denforcer.skip -Dspotless.check.skip "${@:2}"
}

# pack BUILT WORK OUT: all files of a release. BUILT is the folder app/target of a build.
pack() {
  local built=$1 work=$2 out=$3 version
  version=$(jq -r .metadata.component.version "$built/bom.json")
  local tree=$work/hotline-$version name=hotline-$version-linux-$arch
  mkdir -p "$tree" "$out"
  add_runtime "$tree"
  add_jars "$built" "$tree"
  add_files "$built" "$tree"
  [ "$(du -sb "$tree" | cut -f1)" -le $unpacked_bytes_max ] ||
    fail "the program has more than $unpacked_bytes_max bytes: $(du -sb "$tree"/*)"
  archive -C "$work" "hotline-$version" | gzip -n >"$out/$name.tar.gz"
  make_deb "$tree" "$work/deb" "${version/-/\~}" "$out/hotline_${version}_$arch.deb"
  make_image "$tree" "$work/image" "$version" "$out/$name.oci.tar"
  make_sbom "$built" "$tree" >"$out/$name.cdx.json"
  (cd "$out" && sha256sum hotline* >SHA256SUMS)
}

# rehearse TREE LOG: fails unless the program can run two nodes, and finds all its resources.
rehearse() {
  (cd "$1" && bin/hotline rehearse) >"$2" 2>&1 || fail "the program does not run: $(head -n 30 "$2")"
  ! grep -F 'is missing from the program' "$2" >&2 || fail "the program is incomplete"
}

# archive TAR-ARGUMENT...
archive() {
  tar -c --format=gnu --sort=name --mtime="$timestamp" --owner=0 --group=0 --numeric-owner "$@"
}

# add_runtime TREE
add_runtime() {
  "$JAVA_HOME/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules $modules --compress zip-6 \
    --strip-java-debug-attributes --no-header-files --no-man-pages --output "$1/runtime" >/dev/null
  # The symbol tables take over 5 MB, and serve only to name the native frames in a crash report.
  find "$1/runtime" -type f \( -name '*.so' -o -path "$1/runtime/bin/*" -o -name jexec -o -name jspawnhelper \) \
    -exec strip --strip-unneeded {} +
  chmod -R u+w "$1/runtime/legal"
  # The JDK's trust store may hold private authorities of the build machine.
  rm "$1/runtime/lib/security/cacerts"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$project/release/TrustStore.java" \
    /usr/share/ca-certificates/mozilla/*.crt >"$1/runtime/lib/security/cacerts"
}

# add_jars BUILT TREE: only the jars that the manifest names; BUILT/lib may hold older ones.
add_jars() {
  local jar unused
  install -Dm644 "$1/hotline.jar" "$2/hotline.jar"
  for jar in $(unzip -p "$1/hotline.jar" META-INF/MANIFEST.MF |
    sed -z 's/\r\n //g; s/\r//g' | sed -n 's/^Class-Path: //p'); do
    install -Dm644 "$1/$jar" "$2/$jar"
    unused=$(unzip -Z1 "$2/$jar" | unused_entries)
    [ -z "$unused" ] || zip -q -nw -d "$2/$jar" -@ <<<"$unused"
  done
  # Names the start cache. The JVM would take a cache of other jars with the same dates.
  (cd "$2" && cat hotline.jar lib/* runtime/lib/modules | sha256sum | cut -c1-16 >build-id)
}

# Selects from a list of a jar's entries those that the program never loads:
# - the native libraries of other platforms, and the sources of the map;
# - the BoringSSL of Ratis, because the host's machines use the JDK's TLS (GroupMember);
# - the packages of other libraries to which no class in use refers.
unused_entries() {
  awk -v ours="(Linux/|linux[-_]|epoll_)$native_arch" '
    /^(META-INF|org\/sqlite)\/native\/.*\.(so|dll|dylib|jnilib)$/ && $0 !~ ours
    /^META-INF\/native\/.*netty_tcnative_linux/ && $0 ~ ours
    /^org\/bouncycastle\/(cades|cbor|dvcs|eac|est|its|mime|mozilla|oer|pkix|tsp|voms)\//
    /^com\/google\/crypto\/tink\/(proto|jwt|hybrid|daead|keyderivation|mac|prf|streamingaead)\//
    /^(org\/apache\/ratis\/thirdparty\/)?com\/google\/(common\/(graph|reflect)|protobuf\/compiler|thirdparty)\//
    /^com\/google\/common\/net\//
    /^org\/apache\/commons\/(compress\/harmony|codec\/language)\//
    /^org\/apache\/commons\/(lang3\/concurrent|io\/(comparator|monitor))\//
    /^org\/locationtech\/jts\/(awt|coverage|linearref|planargraph|triangulate|io\/(gml2|kml))\//
    /^org\/locationtech\/jts\/(algorithm\/(construct|hull)|operation\/(linemerge|polygonize))\//
    /^org\/apache\/ratis\/(proto\/netty|test)\//
    /^org\/apache\/ratis\/thirdparty\/com\/(codahale|google\/(protobuf\/util|common\/eventbus))\//
    /^org\/apache\/ratis\/thirdparty\/io\/netty\/channel\/(local|oio|socket\/oio)\//
    /^org\/apache\/ratis\/thirdparty\/io\/netty\/handler\/codec\/(compression|http\/(multipart|websocketx))\//
    /^org\/apache\/ratis\/thirdparty\/io\/netty\/(resolver\/dns|channel\/(kqueue|pool))\//
    /^org\/apache\/ratis\/thirdparty\/io\/netty\/handler\/(pcap|traffic|codec\/(dns|rtsp|serialization|spdy))\//
    /\/webjars\/ol\// && !/\/(dist\/ol\.js|ol\.css|LICENSE\.md)$/'
}

# add_files BUILT TREE: launcher, unit, licences, and the manual with the pictures that it shows.
add_files() {
  local doc=$2/share/doc picture
  install -Dt "$2/bin" "$project"/release/files/{hotline,make-start-cache}
  install -m644 "$project/bin/jvm.sh" "$2/bin"
  install -Dm644 -t "$2/share" "$project"/release/files/hotline.{service,env}
  install -Dm644 -t "$doc" "$project"/{LICENSE,*.md} "$1/generated-sources/license/THIRD-PARTY.txt"
  cp -r --no-preserve=mode "$project"/{docs,spec} "$doc"
  install -Dm644 -t "$doc/evaluation/bench" "$project/evaluation/bench/README.md"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$2/hotline.jar" \
    "$project/release/Manual.java" "$project/release/files/hotline.1" "$2/share"
}

# make_deb TREE WORK VERSION FILE
make_deb() {
  local root=$2 home=$2/usr/lib/hotline share=$1/share debian=$project/release/debian
  mkdir -p "$root"/{usr/{lib,share/{doc,man/man1}},var/cache/hotline}
  cp -a "$1" "$home"
  mv "$home/share/doc" "$root/usr/share/doc/hotline"
  rm -r "${home:?}/share"
  ln -s /var/cache/hotline "$home/cache"
  install -Dt "$root/usr/bin" "$debian/hotline"
  install -Dm644 -t "$root/usr/lib/systemd/system" "$share/hotline.service"
  install -Dm644 -t "$root/etc/hotline" "$share/hotline.env"
  install -Dm644 "$share/hotline.bash" "$root/usr/share/bash-completion/completions/hotline"
  install -m644 "$debian/copyright" "$root/usr/share/doc/hotline"
  gzip -9n <"$share/hotline.1" >"$root/usr/share/man/man1/hotline.1.gz"
  install -Dm644 "$debian/lintian-overrides" "$root/usr/share/lintian/overrides/hotline"
  printf 'hotline (%s) unstable; urgency=medium\n\n  * See CHANGELOG.md in this folder.\n\n -- %s  %s\n' \
    "$3" "$(sed -n 's/^Maintainer: //p' "$debian/control")" "$(date -R -d "$timestamp")" |
    gzip -9n >"$root/usr/share/doc/hotline/changelog.gz"

  local kib
  kib=$(find "$root" -type f -printf '%s\n' | awk '{ sum += $1 } END { print int(sum / 1024) }')
  install -Dt "$root/DEBIAN" "$debian"/{postinst,prerm,postrm}
  sed "s/@VERSION@/$3/; s/@COMMIT@/$commit/; s/@ARCH@/$arch/; s/@KIB@/$kib/" \
    "$debian/control" >"$root/DEBIAN/control"
  echo /etc/hotline/hotline.env >"$root/DEBIAN/conffiles"
  (cd "$root" && find usr -type f | sort | xargs -d '\n' md5sum >DEBIAN/md5sums)
  find "$root" -exec touch -h -d "$timestamp" {} +
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$root" "$4" >/dev/null
}

# The packages of the build machine that the image takes files from.
image_packages=(libc6 libc-bin libgcc-s1 libstdc++6 dash)

# make_image TREE WORK VERSION FILE: the program, the C libraries that it loads, and a shell.
make_image() {
  local root=$2/rootfs layout=$2/layout user=65532 file package
  mkdir -p "$root"/{etc,opt,var/lib,usr/lib/locale} "$layout/blobs/sha256"
  mkdir -m 1777 "$root/tmp"
  cp -a "$1" "$root/opt/hotline"
  for file in $(dpkg -L "${image_packages[@]/%/:$arch}" |
    grep -E '/(ld-linux.*|lib(c|m|dl|rt|pthread|gcc_s|stdc\+\+))\.so\.[0-9]$') \
    $(ldd /bin/dash | grep -o '/[^ ]*ld-linux[^ ]*'); do
    install -D "$file" "$root$file"
  done
  install -D /bin/dash "$root/bin/sh"
  cp -r /usr/lib/locale/C.utf8 "$root/usr/lib/locale"
  for package in "${image_packages[@]}"; do
    install -Dm644 -t "$root/usr/share/doc/$package" "/usr/share/doc/$package/copyright"
  done
  echo "hotline:x:$user:$user::/var/lib/hotline:/bin/sh" >"$root/etc/passwd"
  echo "hotline:x:$user:" >"$root/etc/group"

  archive -C "$root" . >"$2/layer.tar"
  mkdir -m 700 "$root/var/lib/hotline"
  archive -C "$root" --owner=$user --group=$user ./var/lib/hotline >"$2/data.tar"
  tar -Af "$2/layer.tar" "$2/data.tar"

  local layer config manifest
  layer=$(gzip -n <"$2/layer.tar" | add_blob "$layout" layer.v1.tar+gzip)
  config=$(jq -c --arg arch $arch --arg user $user:$user --arg created "$timestamp" \
    --arg version "$3" --arg commit "$commit" \
    --arg layer "sha256:$(sha256sum <"$2/layer.tar" | cut -c1-64)" \
    '.architecture = $arch | .created = $created | .config.User = $user | .rootfs.diff_ids = [$layer]
    | .config.Labels = {"org.opencontainers.image.version": $version,
                        "org.opencontainers.image.revision": $commit}' \
    "$project/release/files/image.json" | add_blob "$layout" config.v1+json)
  manifest=$(jq -nc "{schemaVersion: 2, mediaType: \"application/vnd.oci.image.manifest.v1+json\",
    config: $config, layers: [$layer]}" | add_blob "$layout" manifest.v1+json)
  jq -c --arg name "localhost/hotline:$3" '{schemaVersion: 2, manifests: [.annotations =
    {"org.opencontainers.image.ref.name": $name, "io.containerd.image.name": $name}]}' \
    <<<"$manifest" >"$layout/index.json"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
  # Docker without the containerd store reads this file instead of index.json.
  jq -sc --arg name "localhost/hotline:$3" 'map("blobs/" + (.digest | sub(":"; "/")))
    | [{Config: .[0], Layers: .[1:], RepoTags: [$name]}]' <<<"$config $layer" >"$layout/manifest.json"
  archive -C "$layout" oci-layout index.json manifest.json blobs >"$4"
}

# add_blob LAYOUT TYPE: stores standard input, and prints its OCI descriptor.
add_blob() {
  local hash
  hash=$(tee "$1/blob" | sha256sum | cut -c1-64)
  printf '{"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%d}' \
    "$2" "$hash" "$(stat -c %s "$1/blob")"
  mv "$1/blob" "$1/blobs/sha256/$hash"
}

# make_sbom BUILT TREE
make_sbom() {
  # shellcheck disable=SC2016 # fields of dpkg-query
  local fields='${Package} ${Version}\n'
  jq -f "$project/release/sbom.jq" --arg commit "$commit" \
    --arg jars "$(cd "$2" && sha256sum hotline.jar lib/*)" \
    --rawfile jdk "$JAVA_HOME/release" \
    --arg system "$(sed -n 's/^ID=//p' /etc/os-release)" \
    --arg everywhere "$(dpkg-query -Wf "$fields" ca-certificates)" \
    --arg image "$(dpkg-query -Wf "$fields" "${image_packages[@]/%/:$arch}")" "$1/bom.json"
}
