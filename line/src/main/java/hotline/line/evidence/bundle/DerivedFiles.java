package hotline.line.evidence.bundle;

import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;

/** The files that are made from the others: the same from the same, to the byte. */
final class DerivedFiles {
  private DerivedFiles() {}

  static SortedMap<String, byte[]> files(CheckedBundle bundle) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    GeoJson volumes = new GeoJson();
    bundle.openings().forEach(volumes::volume);
    put(files, "report.html", new IncidentReport(bundle).html());
    put(files, "timeline.csv", Timeline.csv(bundle));
    put(files, "volumes.geojson", volumes.toString());
    put(files, "tracks.geojson", SealedTracks.geoJson(bundle));
    return files;
  }

  private static void put(SortedMap<String, byte[]> files, String name, String text) {
    files.put(BundleFiles.DERIVED + name, text.getBytes(StandardCharsets.UTF_8));
  }
}
