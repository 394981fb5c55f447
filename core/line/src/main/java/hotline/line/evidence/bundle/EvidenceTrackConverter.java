package hotline.line.evidence.bundle;

import hotline.line.body.IncidentBody;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Converts the flight tracks among a bundle's evidence files to GeoJSON. A track is a CSV file with
 * a header row, followed by rows of {@code time,lat,lng,height…} with coordinates in decimal
 * degrees. Other files are skipped.
 */
final class EvidenceTrackConverter {
  private static final Pattern DEGREES_PATTERN = Pattern.compile("-?[0-9]{1,3}(\\.[0-9]{1,9})?");
  private static final int POINTS_PER_TRACK_MAX = 100_000;

  private EvidenceTrackConverter() {}

  static String toGeoJson(CheckedBundle bundle) {
    GeoJson json = new GeoJson();
    for (CheckedBundle.EvidenceFile sealed : bundle.sealed()) {
      if (sealed.evidence().sort() == IncidentBody.Sort.TRACK) {
        List<String> points = parseTrackPoints(sealed.bytes());
        if (points.size() > 1) {
          json.addLineString(
              "\"party\":"
                  + GeoJson.toJsonString(sealed.sealingEntry().party())
                  + ",\"title\":"
                  + GeoJson.toJsonString(sealed.evidence().title())
                  + ",\"sha256\":"
                  + GeoJson.toJsonString(sealed.evidence().digest().hex())
                  + ",\"entry\":"
                  + sealed.sealingEntry().index(),
              points);
        }
      }
    }
    return json.toString();
  }

  private static List<String> parseTrackPoints(byte[] csv) {
    List<String> points = new ArrayList<>();
    for (String line :
        new String(csv, StandardCharsets.UTF_8)
            .lines()
            .skip(1)
            .limit(POINTS_PER_TRACK_MAX)
            .toList()) {
      String[] fields = line.split(",", 5);
      if (fields.length < 3
          || !DEGREES_PATTERN.matcher(fields[1]).matches()
          || !DEGREES_PATTERN.matcher(fields[2]).matches()) {
        return List.of();
      }
      points.add("[" + fields[2] + "," + fields[1] + "]");
    }
    return points;
  }
}
