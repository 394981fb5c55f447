package hotline.line.evidence.bundle;

import hotline.line.body.IncidentBody;
import hotline.line.evidence.bundle.CheckedBundle.EvidenceFile;
import hotline.line.evidence.track.EvidenceTrack;
import hotline.line.evidence.track.TrackReader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the tracks among a bundle's evidence files as GeoJSON. Other files are skipped. */
final class BundleTracks {
  private static final int HEADER_BYTES_MAX = 256;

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
      if (bundle.index().version().compareTo(BundleVersion.THREE) < 0) {
        points = pointsBeforeVersion3(file.content(), file.evidence().sort());
      } else {
        EvidenceTrack track = read(file.content(), bundle.index().version());
        points = pointsOf(track);
        properties += ",\"omitted\":" + track.omitted();
      }
      if (!points.isEmpty()) {
        json.addLineString(properties, points);
      }
    }
    json.end();
  }

  /**
   * Returns the oldest version that neither omits a track nor draws one that is not in its file.
   */
  static BundleVersion oldestVersionFor(CheckedBundle bundle) {
    return bundle.sealed().stream()
        .map(each -> oldestVersionFor(each.content(), each.evidence().sort()))
        .max(Comparator.naturalOrder())
        .orElse(BundleVersion.ONE);
  }

  static BundleVersion oldestVersionFor(BundlePart file, IncidentBody.Sort sort) {
    EvidenceTrack track = read(file, BundleVersion.FOUR);
    if (!pointsOf(track).equals(pointsOf(read(file, BundleVersion.THREE)))) {
      return BundleVersion.FOUR;
    }
    return needsVersion3(track, file, sort) ? BundleVersion.THREE : BundleVersion.ONE;
  }

  private static boolean needsVersion3(
      EvidenceTrack track, BundlePart file, IncidentBody.Sort sort) {
    List<String> current = pointsOf(track);
    List<String> older = pointsBeforeVersion3(file, sort);
    if (current.isEmpty()) {
      // Bundle versions 1 and 2 need no times and accept a file of any size, so they may correctly
      // draw a file that the current reader refuses.
      return !older.isEmpty()
          && (track.form() == EvidenceTrack.Form.SEVERAL_TRACKS || !hasOlderColumnOrder(file));
    }
    return current.size() != older.size()
        || IntStream.range(0, current.size())
            .anyMatch(i -> !numbersOf(current.get(i)).equals(numbersOf(older.get(i))));
  }

  private static boolean hasOlderColumnOrder(BundlePart file) {
    ByteBuffer start = ByteBuffer.allocate(HEADER_BYTES_MAX);
    file.source().emit(piece -> start.put(piece, 0, Math.min(piece.length, start.remaining())));
    String[] headings = new String(start.array(), StandardCharsets.UTF_8).split("[,\r\n]", 4);
    return headings.length > 2 && TrackReader.areLatitudeAndLongitude(headings[1], headings[2]);
  }

  private static List<BigDecimal> numbersOf(String point) {
    return Stream.of(point.substring(1, point.length() - 1).split(",", -1))
        .map(each -> new BigDecimal(each).stripTrailingZeros())
        .toList();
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

  private static EvidenceTrack read(BundlePart file, BundleVersion version) {
    if (file.length() > TrackReader.FILE_BYTES_MAX) {
      return TrackReader.TOO_LARGE;
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) file.length());
    file.source().emit(bytes::put);
    return version == BundleVersion.THREE
        ? TrackReader.readForBundleVersion3(bytes.array())
        : TrackReader.read(bytes.array());
  }
}
