# Adds to Maven's bill of materials what else is shipped. A "library" has the hashes of the jar as
# its makers published it. A "file" has the hash of the jar as shipped, without unused entries.
def rows: split("\n")[] | [splits(" +")];
def jdk($key): $jdk | capture("\\b\($key)=\"(?<value>[^\"]*)\"").value;
def package($where):
  rows | {type: "library", name: .[0], version: .[1], description: $where,
          purl: "pkg:deb/\($system)/\(.[0] | @uri)@\(.[1] | @uri)"};

del(.serialNumber)
| .metadata.component.properties += [{name: "hotline:commit", value: $commit}]
| .components += [
  {type: "platform", name: "OpenJDK", publisher: jdk("IMPLEMENTOR"),
   version: jdk("JAVA_RUNTIME_VERSION"),
   licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]},
  ($everywhere | package("In the trust store of the runtime.")),
  ($image | package("Only in the OCI image.")),
  ($jars | rows | {type: "file", name: .[1], hashes: [{alg: "SHA-256", content: .[0]}]})
]
