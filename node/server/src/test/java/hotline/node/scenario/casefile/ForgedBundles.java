package hotline.node.scenario.casefile;

import hotline.record.merkle.Merkle;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds the manifests and archives of forged bundles. */
final class ForgedBundles {
  private ForgedBundles() {}

  static byte[] manifestWithEntry(SortedMap<String, byte[]> files, String name) {
    String manifest = new String(regenerateManifest(files), StandardCharsets.US_ASCII);
    byte[] bytes = files.get(name);
    String line = Merkle.plain(bytes).hex() + " " + bytes.length + " " + name + "\n";
    int offset = manifest.indexOf(" genesis.cbor\n");
    int start = manifest.lastIndexOf('\n', offset) + 1;
    return (manifest.substring(0, start) + line + manifest.substring(start))
        .getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns a ZIP archive with the files in reverse order. */
  static byte[] zipInReverseOrder(SortedMap<String, byte[]> files) throws Exception {
    Map<String, byte[]> reversed = new LinkedHashMap<>();
    files.reversed().forEach(reversed::put);
    return createZip(reversed, ZipEntry.STORED);
  }

  /** Returns a manifest that matches the given files, as a forger would write it. */
  static byte[] regenerateManifest(SortedMap<String, byte[]> files) {
    String manifest = new String(files.get("BUNDLE"), StandardCharsets.US_ASCII);
    List<String> lines = new ArrayList<>();
    for (String line : manifest.substring(manifest.indexOf("\n\n") + 2).lines().toList()) {
      String name = line.split(" ", 3)[2];
      byte[] bytes = files.get(name);
      lines.add(Merkle.plain(bytes).hex() + " " + bytes.length + " " + name + "\n");
    }
    return (manifest.substring(0, manifest.indexOf("\n\n") + 2) + String.join("", lines))
        .getBytes(StandardCharsets.US_ASCII);
  }

  static byte[] createZip(Map<String, byte[]> files, int compressionMethod) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> each : files.entrySet()) {
        ZipEntry entry = new ZipEntry(each.getKey());
        entry.setMethod(compressionMethod);
        if (compressionMethod == ZipEntry.STORED) {
          CRC32 crc = new CRC32();
          crc.update(each.getValue());
          entry.setSize(each.getValue().length);
          entry.setCrc(crc.getValue());
        }
        zip.putNextEntry(entry);
        zip.write(each.getValue());
      }
    }
    return bytes.toByteArray();
  }
}
