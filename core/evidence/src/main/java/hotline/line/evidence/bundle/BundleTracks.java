package hotline.line.evidence.bundle;

import hotline.line.body.IncidentBody;
import hotline.line.evidence.bundle.CheckedBundle.EvidenceFile;
import hotline.line.evidence.track.EvidenceTrack;
import hotline.line.evidence.track.TrackReader;
import hotline.line.evidence.track.Version4Reader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes the tracks among a bundle's evidence files as GeoJSON. Other files are skipped. */
final class BundleTracks {

  private BundleTracks() {}

  static void writeGeoJson(CheckedBundle bundle, Consumer<String> out) {
    GeoJson json = new GeoJson(out);
    for (EvidenceFile file : bundle.sealed()) {
      String properties =
          "\"party\":"
              + GeoJson.toJsonString(file.sealingEntry().party())
              + ",\"title\":"
              + GeoJson.toJsonString(file.evidence().title())
              + ",\"sha256\":"
              + GeoJson.toJsonString(file.evidence().digest().hex())
              + ",\"entry\":"
              + file.sealingEntry().index();
      List<String> points;
      if (!bundle.index().version().isAtLeast(BundleVersion.THREE)) {
        points = pointsBeforeVersion3(file.content(), file.evidence().sort());
      } else {
        Optional<EvidenceTrack> track = read(file.content(), bundle.index().version());
        points = track.map(BundleTracks::pointsOf).orElse(List.of());
        properties += ",\"omitted\":" + track.map(EvidenceTrack::omitted).orElse(0);
      }
      if (!points.isEmpty()) {
        json.addLineString(properties, points);
      }
    }
    json.end();
  }

  private static List<String> pointsBeforeVersion3(BundlePart file, IncidentBody.Sort sort) {
    List<String> points =
        sort == IncidentBody.Sort.TRACK
            ? EvidenceTrackConverter.parseTrackPoints(file.source())
            : List.of();
    return points.size() > 1 ? points : List.of();
  }

  private static List<String> pointsOf(EvidenceTrack track) {
    return track.points().stream().map(each -> GeoJson.formatPoint(each.position())).toList();
  }

  private static Optional<EvidenceTrack> read(BundlePart file, BundleVersion version) {
    if (file.length() > TrackReader.FILE_BYTES_MAX) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) file.length());
    file.source().emit(bytes::put);
    return version.isAtLeast(BundleVersion.FIVE)
        ? Optional.of(TrackReader.read(bytes.array(), version == BundleVersion.FIVE))
        : Version4Reader.read(bytes.array(), version == BundleVersion.THREE);
  }
}
