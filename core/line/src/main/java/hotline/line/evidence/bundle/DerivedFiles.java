package hotline.line.evidence.bundle;

import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Generates the files in a bundle's {@code derived/} folder: the report, the timeline and the maps.
 * The same input always produces the same bytes.
 */
final class DerivedFiles {
  private DerivedFiles() {}

  static SortedMap<String, byte[]> generate(CheckedBundle bundle) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    BundleVersion version = bundle.index().version();
    GeoJson volumes = new GeoJson();
    bundle.openings().forEach(volumes::addVolume);
    putDerivedFile(
        files, "report.html", version.toDisplayText(new IncidentReport(bundle).renderHtml()));
    putDerivedFile(files, "timeline.csv", Timeline.toCsv(bundle));
    putDerivedFile(files, "volumes.geojson", volumes.toString());
    putDerivedFile(
        files, "tracks.geojson", version.toDisplayText(EvidenceTrackConverter.toGeoJson(bundle)));
    return files;
  }

  /**
   * Returns whether generated reports in bundle format 1 contain invisible characters, which could
   * mislead a reader.
   */
  static boolean hasHiddenCharacters(SortedMap<String, byte[]> derived) {
    return derived.values().stream()
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n"))
        .anyMatch(text -> text.codePoints().anyMatch(HiddenCharacters::isHidden));
  }

  private static void putDerivedFile(SortedMap<String, byte[]> files, String name, String text) {
    files.put(BundleFiles.DERIVED_FOLDER + name, text.getBytes(StandardCharsets.UTF_8));
  }
}
