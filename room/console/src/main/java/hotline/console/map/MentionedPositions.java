package hotline.console.map;

import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Point;
import hotline.api.view.FlightViews;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the positions in the text of a message, so that the map can mark them.
 *
 * <p>A message has only one position field. A WARNING about two aircraft puts the point between
 * them there, and describes the aircraft in its text. This class recognises the two notations in
 * which nodes write positions, {@code 045° 12.0 NM from Zurich} and {@code 47°30.0'N 008°20.0'E},
 * with the flight level and track that may follow. The result is only displayed, as the sender's
 * report; no check depends on it. A bearing is applied on a sphere, within 0.6% of the distance.
 */
final class MentionedPositions {
  private static final int MENTIONS_MAX = 4;
  private static final double EARTH_RADIUS_NM = 3_440.07;
  private static final Pattern POSITION =
      Pattern.compile(
          "(?<![\\d.,])(?:(?<bearing>[0-2]\\d\\d|3[0-5]\\d|360)° (?<miles>\\d{1,4}(?:\\.\\d)?) NM from "
              + "|(?<lat>[0-8]\\d°[0-5]\\d\\.\\d'[NS]) (?<lng>(?:0\\d|1[0-7])\\d°[0-5]\\d\\.\\d'[EW]))");
  private static final Pattern LEVEL_AND_TRACK =
      Pattern.compile("(?:, (FL\\d{3})\\b)?(?:, track (\\d{3})\\b)?");

  private MentionedPositions() {}

  /**
   * A position in a text.
   *
   * @param position its latitude and longitude in nanodegrees
   * @param level the flight level that follows it; empty if there is none
   * @param track the track that follows it, in degrees; null if there is none
   */
  record Mention(List<Long> position, String level, @Nullable Integer track) {}

  /** Returns the first few positions. One that refers to an unknown point is skipped. */
  static List<Mention> findIn(String text, List<FlightViews.Place> references) {
    List<Mention> mentions = new ArrayList<>();
    Matcher found = POSITION.matcher(text);
    while (mentions.size() < MENTIONS_MAX && found.find()) {
      if (found.group("lat") != null) {
        S2LatLng position =
            S2LatLng.fromDegrees(degrees(found.group("lat")), degrees(found.group("lng")));
        mentions.add(toMention(position, text.substring(found.end())));
        continue;
      }
      String rest = text.substring(found.end());
      double bearing = Double.parseDouble(found.group("bearing"));
      double miles = Double.parseDouble(found.group("miles"));
      referenceAtStartOf(rest, references)
          .map(reference ->
              toMention(
                  destination(reference, bearing, miles),
                  rest.substring(title(reference).length())))
          .ifPresent(mentions::add);
    }
    return mentions;
  }

  /** Returns the point with the longest title that begins the text, unless another shares it. */
  private static Optional<FlightViews.Place> referenceAtStartOf(
      String text, List<FlightViews.Place> references) {
    return references.stream()
        .filter(point -> text.matches("(?s)" + Pattern.quote(title(point)) + "(?:[,.;:)\\n].*)?"))
        .max(Comparator.comparingInt(point -> title(point).length()))
        .filter(point ->
            references.stream().filter(other -> title(other).equals(title(point))).count() == 1);
  }

  private static String title(FlightViews.Place point) {
    return point.text().toString();
  }

  private static Mention toMention(S2LatLng position, String followingText) {
    Matcher details = LEVEL_AND_TRACK.matcher(followingText);
    boolean found = details.lookingAt();
    return new Mention(
        List.of(Math.round(position.latDegrees() * 1e9), Math.round(position.lngDegrees() * 1e9)),
        found && details.group(1) != null ? details.group(1) : "",
        found && details.group(2) != null ? Integer.valueOf(details.group(2)) : null);
  }

  /** Converts an angle such as {@code 008°20.0'E} to signed degrees. */
  private static double degrees(String angle) {
    String[] parts = angle.split("[°']", -1);
    double magnitude = Integer.parseInt(parts[0]) + Double.parseDouble(parts[1]) / 60;
    return "SW".contains(parts[2]) ? -magnitude : magnitude;
  }

  private static S2LatLng destination(FlightViews.Place from, double bearingDegrees, double miles) {
    S2Point origin =
        S2LatLng.fromDegrees(from.latNanodegrees() / 1e9, from.lngNanodegrees() / 1e9).toPoint();
    S2Point east = S2Point.Z_POS.crossProd(origin).normalize();
    S2Point north = origin.crossProd(east);
    double bearing = Math.toRadians(bearingDegrees);
    double arc = miles / EARTH_RADIUS_NM;
    S2Point direction = north.mul(Math.cos(bearing)).add(east.mul(Math.sin(bearing)));
    return new S2LatLng(origin.mul(Math.cos(arc)).add(direction.mul(Math.sin(arc))));
  }
}
