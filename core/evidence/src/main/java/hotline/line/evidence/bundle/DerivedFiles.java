package hotline.line.evidence.bundle;

import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Generates the files in a bundle's {@code derived/} folder: the report, the timeline and the maps.
 * The same input always produces the same bytes. Each file is produced in small pieces, such as the
 * rows of a table, and no piece ends within a character or a line ending.
 */
final class DerivedFiles {
  private final CheckedBundle bundle;

  DerivedFiles(CheckedBundle bundle) {
    this.bundle = bundle;
  }

  /** Returns the files by name. */
  SortedMap<String, BundlePart.Source> sources() {
    SortedMap<String, BundlePart.Source> files = new TreeMap<>();
    add(files, "report.html", out -> new IncidentReport(bundle).writeHtml(displayed(out)));
    add(files, "timeline.csv", out -> Timeline.writeCsv(bundle, out));
    add(files, "volumes.geojson", this::writeVolumes);
    add(files, "tracks.geojson", out -> BundleTracks.writeGeoJson(bundle, displayed(out)));
    return files;
  }

  private void writeVolumes(Consumer<String> out) {
    GeoJson volumes = new GeoJson(out);
    bundle.openings().forEach(volumes::addVolume);
    volumes.end();
  }

  private Consumer<String> displayed(Consumer<String> out) {
    return text -> out.accept(bundle.index().version().toDisplayText(text));
  }

  private void add(
      SortedMap<String, BundlePart.Source> files, String name, Consumer<Consumer<String>> writer) {
    files.put(
        BundleFiles.DERIVED_FOLDER + name,
        sink -> writer.accept(text -> sink.accept(text.getBytes(StandardCharsets.UTF_8))));
  }
}
