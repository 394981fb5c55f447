package hotline.connectors.tak;

import hotline.connectors.spi.SettingsTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The zip file with which a TAK administrator sets up a client. It contains the client's
 * certificate, the trust store, and a file of preferences that names both and gives their
 * passwords. The server address in the preferences is ignored, because destinations come only from
 * the node's settings file.
 */
final class DataPackage {
  private static final int FILES_MAX = 64;
  private static final int FILE_BYTES_MAX = 1 << 20;

  /**
   * The package's files by base name. Directories are ignored, because the paths in the preferences
   * refer to locations on a TAK device.
   */
  private final Map<String, byte[]> filesByName = new TreeMap<>();

  /**
   * The entries of the package's preference files. The suffix {@code 0}, which some TAK data
   * packages append to each key (as in {@code caPassword0}), is removed.
   */
  private final Map<String, String> preferences = new HashMap<>();

  private int fileCount;

  private DataPackage() {}

  static DataPackage read(byte[] zip) {
    DataPackage result = new DataPackage();
    try {
      result.addFiles(zip);
      if (!result.filesByName.isEmpty()) {
        return result;
      }
    } catch (IOException | XMLStreamException | IllegalArgumentException _) {
      // A damaged package is reported below, with the same message as a file of the wrong type.
    }
    throw SettingsTable.invalid(
        "package",
        "the file is not a TAK data package; name the zip file from the TAK administrator, or"
            + " name a .p12 file as certificate");
  }

  private void addFiles(byte[] zip) throws IOException, XMLStreamException {
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
        if (++fileCount > FILES_MAX || bytes.length > FILE_BYTES_MAX) {
          throw new IOException("the TAK data package is too large");
        }
        String name = fileName(entry.getName());
        if (name.startsWith("._")) {
          continue; // macOS adds a "._" metadata file for each file in the archive.
        }
        filesByName.put(name, bytes);
        if (name.endsWith(".zip")) {
          addFiles(bytes);
        } else if (name.endsWith(".pref")) {
          addPreferences(new String(bytes, StandardCharsets.UTF_8));
        }
      }
    }
  }

  private void addPreferences(String text) throws XMLStreamException {
    String document = text.substring(Math.max(0, text.indexOf('<')));
    XMLStreamReader xml =
        CotParser.newInputFactory().createXMLStreamReader(new StringReader(document));
    while (xml.hasNext()) {
      if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("entry")) {
        String key = Objects.requireNonNullElse(xml.getAttributeValue(null, "key"), "");
        preferences.putIfAbsent(key.replaceFirst("0$", ""), xml.getElementText().strip());
      }
    }
  }

  private static String fileName(String path) {
    return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
  }

  Optional<byte[]> clientCertificate() {
    return findFile("certificateLocation", false);
  }

  Optional<byte[]> truststore() {
    return findFile("caLocation", true);
  }

  Optional<String> clientPassword() {
    return Optional.ofNullable(preferences.get("clientPassword"));
  }

  Optional<String> truststorePassword() {
    return Optional.ofNullable(preferences.get("caPassword"));
  }

  /**
   * Returns the file that the given preference names. If the package has no preferences, returns
   * its only trust store or its only client certificate.
   */
  private Optional<byte[]> findFile(String preference, boolean isTruststore) {
    if (!preferences.isEmpty()) {
      return Optional.ofNullable(preferences.get(preference))
          .flatMap(path -> Optional.ofNullable(filesByName.get(fileName(path))));
    }
    List<String> candidates =
        filesByName.keySet().stream()
            .filter(name -> name.endsWith(".p12") && name.contains("truststore") == isTruststore)
            .toList();
    return candidates.size() == 1
        ? Optional.ofNullable(filesByName.get(candidates.getFirst()))
        : Optional.empty();
  }
}
